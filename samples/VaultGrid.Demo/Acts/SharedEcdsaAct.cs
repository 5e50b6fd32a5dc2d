using VaultGrid.Client.Secrets;

namespace VaultGrid.Demo;

/// <summary>An Ethereum key that three nodes generate together: it signs while one of them is dead, and while one cheats.</summary>
internal static class SharedEcdsaAct
{
    private const int MostSignatures = 20;

    private static readonly KeyId Name = KeyId.Parse("shared-ecdsa");
    private static readonly NodeId First = NodeId.Parse("1/2");
    private static readonly NodeId Cheat = SharedKeyAct.Liar;
    private static readonly NodeId Lost = NodeId.Parse("3/1");
    private static readonly DerivationPath Account = DerivationPath.Parse("m/44/60/0/0/0").Value;

    public static async Task PlayAsync(Stage stage)
    {
        var (grid, narrator, door) = (stage.Grid, stage.Narrator, stage.Door);
        narrator.Act($"An Ethereum key that survives a compromised node: {First}, {Cheat} and {Lost} generate it, and any two sign");
        var policy = grid.Ceremony.Policy(Name, Stage.Quorum, [SigningAlgorithm.EthereumTransaction], [GridAct.Pattern("m/44/60/*/0/*")]);
        var holders = HolderSet.Of([First, Cheat, Lost], 1).Value;
        var key = await grid.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, holders, stage.Cancellation);

        await grid.Node(Lost).Process.KillAsync();
        narrator.Say($"killed node {Lost}");
        var signature = await SignAsync(stage, key, "two of three holders, one dead", First, Cheat);
        narrator.Done($"nodes {First} and {Cheat} signed the transaction for {signature.Address}; its private key never existed");
        await grid.RestartAsync(Lost, stage.Cancellation);
        await grid.SynchroniseAsync(Lost.Cluster, stage.Cancellation);

        narrator.Act($"Node {Lost} is back, and node {Cheat} cheats");
        door.Lie();
        narrator.Done($"node {Cheat} was named: {(await SignUntilNamedAsync(stage, key)).Why}");
        narrator.Done($"nodes {First} and {Lost} signed without it, for the same address");
        door.BeHonest();

        narrator.Act("The wallet pays from that key, whose holders are in three clusters");
        var account = await grid.OpenFundedAccountAsync(First.Cluster, Name, stage.Cancellation);
        await PaymentAct.PayApprovedAsync(stage, account.Name);
    }

    // Holders take turns, and a cheat is caught only when it is asked.
    private static async Task<Blame> SignUntilNamedAsync(Stage stage, VerifiedKey key)
    {
        for (var turn = 0; turn < MostSignatures; turn++)
        {
            _ = await SignAsync(stage, key, "two of three holders, one cheating", First, Lost);
            var status = await stage.Grid.SharedKeys.StatusAsync(key.Key, stage.Cancellation);
            if (status.Blamed?.FirstOrDefault(blame => blame.Node == Cheat) is { } named)
                return named;
        }

        throw new DemonstrationFailedException($"node {Cheat} cheated and was not named");
    }

    private static async Task<SignatureStatus> SignAsync(Stage stage, VerifiedKey key, string purpose, params NodeId[] signers)
    {
        var subject = new SigningSubject.EthereumTransaction(stage.Transaction.EncodeUnsigned());
        var request = stage.Grid.SharedKeys.SignRequest(key, subject, Account, purpose);
        var (signature, approvals) = await stage.ExecuteAsync(request, purpose);
        if (!PublicBytes.Equal(signature.PublicKey.Span, key.PublicKeyOf(Account, null).Value))
            throw new DemonstrationFailedException($"{purpose}: another key signed");
        if (signature.Participants?.SequenceEqual(signers) != true)
            throw new DemonstrationFailedException($"{purpose}: {string.Join(", ", signature.Participants ?? [])} signed");
        stage.Record.Sign(signature, "shared-ecdsa", key.ExtendedKeyOf(DerivationPath.Master).Value.ToString(), request, approvals);
        return signature;
    }
}
