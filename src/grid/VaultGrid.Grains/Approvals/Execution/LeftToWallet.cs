namespace VaultGrid.Grains.Approvals;

/// <summary>The answer to whoever executes a payment's request before the wallet has had it signed. It isn't stored.</summary>
internal static class LeftToWallet
{
    public static Answer<RequestReport> Answer { get; } =
        new Refusal(
            RefusalCode.ApprovalQuorum,
            "the wallet has this payment signed once it has its approvals; 'vaultgrid wallet status' says what it waits for"
        );

    public static bool Is(Answer<RequestReport> answer) => answer == Answer;
}
