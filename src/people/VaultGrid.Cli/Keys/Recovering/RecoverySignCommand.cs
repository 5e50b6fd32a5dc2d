using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Keys.Recovering;

/// <summary>As <c>key sign</c>, with a key from its backups: for funds that no wallet reaches, and without a key in any file.</summary>
internal sealed class RecoverySignCommand : LeafCommand
{
    private readonly RecoveryInputs _recovery = new();
    private readonly SignInputOptions _input = new();
    private readonly Option<bool> _yes = Inputs.Flag("--yes", "Don't ask after showing what is signed");
    private readonly Option<string?> _out = Inputs.Optional(
        "--out FILE",
        "Where the signature, the signed transaction or the PSBT goes, in binary"
    );

    public RecoverySignCommand()
        : base(
            "sign",
            "Show a transaction, and sign with a key from backups: without a grid, and without writing the key",
            "vaultgrid key recover sign recovery/sol-* --admin-key admin-1.key --admin-key admin-3.key --transaction rescue.b64"
        )
    {
        _input.Path.Description = "Path of the account that signs [default for Solana and Tron: the first account; for raw data: m]";
        Omit(_input.PayeePath);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        _input.Check(run);
        var file = run.Get(_out);
        if (file is not null)
            _ = OutputFiles.Check(file);
        var set = _recovery.ReadBackups(run);
        var description = Describe(set);
        var input = ReadInput(run, description);

        // What a PSBT pays depends on the account's public key, which only the whole key gives at a hardened path.
        using var key = _recovery.Recover(run, set);
        var unsigned = OfflineSignature.Of(input, PublicKeyAt).OrEnd();
        Confirmation.AskBeforeSigning(run, Summary(set, key, input, unsigned), run.Get(_yes), "sign this?");

        var signatures = unsigned.Parts.Select(part =>
            key.Sign(part.Path, part.Algorithm.InPolicies!.Value, part.Data, part.Tweak).OrEnd()
        );
        return Task.FromResult(SignResultText.Report(description, unsigned.Complete([.. signatures]).OrEnd(), file));

        Outcome<PublicKeyInfo> PublicKeyAt(DerivationPath path) =>
            key.PublicKeyAt(path)
                .Then<PublicKeyInfo>(point => new PublicKeyInfo(description.Type, point.Bytes.ToArray(), key.ExtendedAt(path)));
    }

    // The policy in the backups limits nothing: funds may lie where it doesn't lead.
    private static KeyDescription Describe(BackupSet set)
    {
        KeyReference reference = set.Birth is { } birth ? new KeyReference.Named(birth.KeyId) : new KeyReference.Shared(set.Key);
        return KeyDescription.Of(reference, reference.ToString(), set.Kinds[0]) with
        {
            Algorithms = [.. set.Kinds.SelectMany(kind => kind.Algorithms()).Distinct().Select(KeyAlgorithm.Of)],
        };
    }

    private static Report Summary(BackupSet set, WholeKey key, SignInput input, OfflineSignature unsigned)
    {
        var report = BackupInputs.Describe(new Report(new JsonObject()), set);
        var family = input.Algorithm.InPolicies?.Family();
        foreach (var path in unsigned.Parts.Select(part => part.Path).Distinct())
        {
            var point = key.PublicKeyAt(path).OrEnd();
            report.Field("from", $"{family?.AddressOf(path, point.Bytes) ?? Hex.Encode(point.Bytes)} at {path}");
        }

        // No CA vouches for the backups here, so their policy's names of tokens and payees are not shown.
        foreach (var line in unsigned.Describe(KnownNames.Usual))
            report.Field(line.Label, line.Value);
        return report.Line("No policy or audit log applies to this signature.");
    }

    private SignInput ReadInput(Invocation run, KeyDescription key)
    {
        if (key.Type == KeyType.P256)
            throw CommandEndedException.Usage("a key on P-256 doesn't sign here", "'vaultgrid key recover' writes it as OpenSSL reads it");

        var input = _input.Read(run, key);
        if (!key.Algorithms.Contains(input.Algorithm))
            throw CommandEndedException.Usage($"'{key.Name}' doesn't sign with {input.Algorithm}", "leave out --algorithm");

        // In a grid the policy refuses m where the path was forgotten. Here an empty account would sign.
        if (input.Algorithm.InPolicies?.Family() is not (null or SignOnlyFamily) && !run.IsGiven(_input.Path))
            throw CommandEndedException.Usage($"{input.Algorithm} needs --path", "give the path of the account that has the funds");
        return input;
    }
}
