namespace VaultGrid.Grains.Bridges;

/// <summary>Accounts as they leave the silos: without the ledger's state, which has the key of its seals.</summary>
internal static class ShownAccounts
{
    public static WalletAccount Shown(this WalletAccount account) => account with { Ledger = null };

    public static async Task<Answer<WalletAccount>> ShownAsync(this Task<Answer<WalletAccount>> answering)
    {
        var answer = await answering;
        return answer with { Value = answer.Value?.Shown() };
    }
}
