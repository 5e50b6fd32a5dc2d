using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Policies;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// The key for funds: the nodes of the first cluster generate it together, and it pays on EVM chains and Bitcoin under rules.
/// </summary>
internal sealed class FirstSharedKey : FirstKey
{
    private static readonly SigningAlgorithm[] Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction];

    private readonly PolicyRules _rules;
    private readonly HolderSet _holders;
    private readonly List<KeyHolder> _callers;

    // These checks aren't the file's own: the description of a rebuilt site may list fewer nodes, or other clients.
    public FirstSharedKey(Turn turn, GridDescription grid, Founding founding, FoundingMotions motions, DescribedSharing sharing)
        : base(turn, grid, founding, motions)
    {
        _rules = sharing.Rules;
        _holders = HolderSet.Of(grid.Nodes.Where(node => node.Cluster == Cluster), sharing.Faulty).Is(out var holders, out _)
            ? holders
            : throw GridFile.Wrong($"a shared key needs 'faulty' of at least 1, and 2 × faulty + 1 nodes in cluster {Cluster}");
        _callers =
        [
            .. _rules.Clients.Select(name =>
                grid.ClientKeys.Append(grid.OperatorKey).FirstOrDefault(client => client.Files == name)
                ?? throw GridFile.Wrong($"'rules' name the caller '{name}', who is not among the 'clients'")
            ),
        ];
    }

    protected override Hash256? Policy =>
        _callers.Select(CertificateOf).OfType<RoleCertificate>().ToList() is var certificates && certificates.Count == _callers.Count
            ? PolicyOf(Founding.Charter.Admins, certificates.Select(certificate => KeyGrant.For(certificate, KeyOperations.Sign))).Hash()
            : null;

    protected override string BackupPlace => Turn.Folder[""];

    protected override string BackupPattern => $"{Grid.Key}-v*-share-*.backup";

    /// <summary>Ends the command for rules that the key would refuse, before anybody has made a key for them.</summary>
    public void CheckRules()
    {
        var admins = new KeyPolicy
        {
            KeyId = Grid.Key,
            Number = 1,
            Predecessor = null,
            Quorum = Grid.Quorum,
            Admins =
            [
                .. Grid
                    .AdminKeys.Select(admin => admin.Identity.Uri)
                    .Order(StringComparer.Ordinal)
                    .Select(uri => new PolicyAdmin(uri, StandIn(uri))),
            ],
            Algorithms = [],
            Paths = [],
        };
        var policy = PolicyOf(
            admins,
            _callers.Select(caller => new KeyGrant(caller.Identity.Uri, StandIn(caller.Identity.Uri), KeyOperations.Sign))
        );
        var refusal = policy.CheckSize().Then(_ => KeyPolicy.Parse(policy.ToUtf8())).Refusal;
        if ((refusal?.Detail ?? (RuleReview.Mistakes(policy, Turn.Run.Now) is [var first, ..] ? first : null)) is { } mistake)
            throw GridFile.Wrong($"'rules': {mistake}");
        foreach (var loophole in RuleReview.Loopholes(policy.Rules))
            Turn.Run.Screen.Progress($"warning: {loophole}");

        static Hash256 StandIn(string identity) => Hash256.Sha256(System.Text.Encoding.UTF8.GetBytes(identity));
    }

    public override Opening? ReadBackup() =>
        SharedBackup.Among(Turn.Folder.Find(BackupPattern).Select(path => SharedFolder.Sound(path, KeptShare.Read)).OfType<KeptShare>())
            is [{ Evidence: not null } backup, ..]
        && backup.Boxes.Select(box => box.Node).SequenceEqual(_holders.Nodes)
            ? new Opening($"test-{Grid.Key}", backup.Policy!, backup.Boxes)
            : null;

    // Rules needn't allow any payment that could be made up here, so each holder takes part in signing a test message.
    public override async Task SignAsync(Agenda agenda)
    {
        var key = (await NamedKey.FindAsync(Turn.Run, Cluster, Grid.Key)).Shared!;
        foreach (var node in _holders.Nodes)
            await Turn.PatientlyAsync(async () =>
            {
                string[] audit =
                [
                    "key",
                    "audit",
                    .. Named,
                    "--node",
                    Text(node.Index),
                    "--message",
                    Hex.Encode(RandomNumberGenerator.GetBytes(8)),
                ];
                var signed = (await Turn.Run.CallAsync(audit)).Json;
                if (
                    (string?)signed["publicKey"]
                    != Hex.Encode(key.PublicKeyOf(DerivationPath.Parse((string)signed["keyPath"]!).OrEnd(), null).OrEnd())
                )
                    throw CommandEndedException.Unverified($"the grid's test signature is not one of '{Grid.Key}'");
            });
        Turn.Said.Line($"each holder has signed a test message; any {_holders.Signers} of them sign");

        var accounts = await Turn.Run.CallAsync(["key", "accounts", .. Named]);
        Turn.Said.Json["accounts"] = accounts.Json["accounts"]!.DeepClone();
        Turn.Said.AddAll(accounts.Parts.Where(part => part is not Report.Part.Line));
    }

    protected override IEnumerable<string> CreationOptions()
    {
        var rules = Turn.Home.Prepared($"{Grid.Key}.rules.txt");
        DurableFile.Write(rules, RuleFile.Write(_rules));
        return
        [
            .. (string[])
                ["--custody", "shared", "--holders", string.Join(',', _holders.Nodes), "--faulty", Text(_holders.Faulty), "--rules", rules],
            .. Algorithms.SelectMany(algorithm => new[] { "--algorithm", algorithm.Name() }),
            .. Grid.Wallet.Paths.SelectMany(path => new[] { "--allow-path", path }),
            .. _callers.SelectMany(caller => new[] { "--permit", Turn.Folder.CertificatePath(caller.Who) }),
        ];
    }

    // Without devices of its own, the request means the members, whose device keys the administrators compare in the same sitting.
    protected override bool IsCreation(Request request) =>
        request is GenerateKeyRequest { Kind: KeyKind.Ecdsa, Devices: null } generate
        && generate.FirstPolicy == Policy
        && generate.Holders.Equals(_holders);

    protected override bool IsProofOf(Opening backup, JsonNode proof) =>
        (bool?)proof["enough"] is true && proof["shares"]!.AsArray().Count == _holders.Nodes.Length;

    private KeyPolicy PolicyOf(KeyPolicy admins, IEnumerable<KeyGrant> callers) =>
        admins with
        {
            KeyId = Grid.Key,
            Algorithms = [.. Algorithms],
            Paths = PolicyInputs.ReadPaths(Grid.Wallet.Paths),
            Permissions = [.. callers.OrderBy(grant => grant.Identity, StringComparer.Ordinal)],
            Rules = _rules,
        };

    // A caller spends without approvals, so its key counts only with the officer's certificate.
    private RoleCertificate? CertificateOf(KeyHolder caller) =>
        Turn.Folder.Certificate(caller.Who) is { } found
        && new KnownAuthorities(Founding.Charter.Authorities)
            .Verify(found, caller.Identity.Role, Turn.Run.Now)
            .Is(out var certificate, out _)
        && certificate.Identity == caller.Identity
            ? certificate
            : null;
}
