using System.Collections.Immutable;
using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rights;

namespace VaultGrid.Client;

/// <summary>What a request asks, in plain words, from its own bytes: the command line and the web console say the same.</summary>
public static class RequestSummary
{
    private const int MaxNoncesLength = 80;
    private const string UncheckedWarning = "the document of this request is unchecked: 'vaultgrid request show' checks it";

    /// <summary>
    /// The lines; <c>request.malformed</c> for another document than the request names, <c>request.action</c> for a deal or a key's backup,
    /// which the command line alone reads. For backups of shares, and a Root that isn't given, a warning says that it is unchecked.
    /// </summary>
    public static Outcome<ImmutableArray<SummaryLine>> Of(Request request, byte[]? document, KnownNames names) =>
        Of(request, document, names, packages: null);

    /// <summary>The same with a reader that checks backups.</summary>
    public static Outcome<ImmutableArray<SummaryLine>> Of(Request request, byte[]? document, KnownNames names, IPackageReader? packages)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (!Match(request, document ?? [], packages).Is(out var match, out var refusal))
            return refusal;
        if (!Describe(request, document, names).Is(out var lines, out refusal))
            return refusal;
        lines = lines.AddRange(request.Freezes.All.Select(KeptFreeze));
        return match == DocumentMatch.Unchecked ? lines.Add(new SummaryLine(SummaryLine.WarningLabel, UncheckedWarning)) : lines;
    }

    private static SummaryLine KeptFreeze(KeyFreeze freeze) =>
        new("stays frozen", $"{freeze.Mark.Subject} ({freeze.Key}), unless its policy has lifted that: {freeze.Reason}");

    // A document that no line is made of may be left out, and one that the request doesn't name is not looked at.
    private static Outcome<DocumentMatch> Match(Request request, byte[] document, IPackageReader? packages) =>
        request.NamedDocument()?.Kind switch
        {
            null => DocumentMatch.Exact,
            DocumentKind.Root
            or DocumentKind.Deal
            or DocumentKind.KeyBackup
            or DocumentKind.ShareBackup
            or DocumentKind.SharedKeyBackup when document is [] => DocumentMatch.Unchecked,
            _ => request.CheckShownDocument(document, packages),
        };

    private static Outcome<ImmutableArray<SummaryLine>> Describe(Request request, byte[]? document, KnownNames names)
    {
        var lines = ImmutableArray.CreateBuilder<SummaryLine>();
        void Add(string label, object? value) => lines.Add(new SummaryLine(label, value?.ToString() ?? "none"));

        Outcome<ImmutableArray<SummaryLine>> EndWith<T>(Outcome<T> parsed, Action<T, Action<string, object?>> tell)
            where T : notnull
        {
            if (!parsed.Is(out var value, out var refusal))
                return refusal;
            tell(value, Add);
            return lines.ToImmutable();
        }

        switch (request)
        {
            case SignRequest { Subject: SigningSubject.Batch } batch:
                if (!BatchSummary.Lines(batch, document, names).Is(out var items, out var unread))
                    return unread;
                Add("key", batch.Key);
                Add("path", batch.Path);
                Add("algorithm", batch.Algorithm.Name());
                AddGaps(batch, document, Add);
                items.ForEach(line => Add(line.Label, line.Value));
                break;
            case SignRequest sign:
                Add("key", sign.Key);
                Add("path", sign.Path);
                Add("algorithm", sign.Algorithm.Name());
                AddSubject(sign, document, names, Add);
                if (sign.Subject is SigningSubject.Document { PayeePath: { } payee })
                    Add(
                        "payee's path",
                        $"{payee}, says the requester; it counts only for a permit with a path behind 'to', and proves nothing here"
                    );
                if (sign.FeeCeiling is { } ceiling)
                    Add("fee ceiling", CeilingText(ceiling, sign, document));
                AddGaps(sign, document, Add);
                if (sign.Keepers is { } keepers)
                    Add("gives way", $"its nonce may change until it is approved; it is signed only once, by nodes {keepers.NodesText}");
                break;
            case CreateKeyRequest create:
                Add("new key", $"{create.KeyId} ({create.Kind.Name()}), made by node {create.NamedNode()}");
                return EndWith(KeyPolicy.Parse(document), AddPolicy);
            case GenerateKeyRequest generate:
                Add("new key", $"{generate.KeyId} ({generate.Kind.Name()}), generated by {generate.Holders}");
                AddDevices(generate.Holders.Nodes, generate.Devices, Add);
                lines.AddRange(SiteSummary.Lines(request));
                return EndWith(KeyPolicy.Parse(document), AddPolicy);
            case ImportKeyRequest import:
                ImportSummary.Add(import, Add);
                return EndWith(KeyPolicy.Parse(document), AddPolicy);
            case RefreshKeyRequest refresh:
                Add("key", refresh.Key);
                Add("replaces version", refresh.Replaces);
                Add("what follows", "stolen shares become useless; addresses, policy and backups stay");
                break;
            case ReshareKeyRequest reshare:
                Add("key", reshare.Key);
                Add("new holders", reshare.Holders);
                AddDevices(reshare.Holders.Nodes, reshare.Devices, Add);
                Add("replaces version", reshare.Replaces);
                Add("totals", "go on with what the holders who stay have counted; what only the others know counts no more");
                break;
            case RepairShareRequest repair:
                Add("key", repair.Key);
                Add("holder", repair.Node);
                Add("its new device key", repair.Device);
                Add("in place of device key", repair.Replaces);
                Add("totals", "go on with what the other holders have counted; what only the old device knew counts no more");
                Add("warning", "the new device key gets the share: approve only if you know it");
                break;
            case RestoreShareRequest restore:
                Add("key", restore.Key);
                Add("holder", restore.Node);
                Add("backup", restore.Backup);
                Add("of version", restore.Replaces);
                break;
            case RestoreSharedKeyRequest restore:
                Add("key", restore.Key);
                Add("new holders", restore.Holders);
                AddDevices(restore.Holders.Nodes, restore.Devices, Add);
                Add("backup of version", restore.Backup);
                Add("new version", restore.ShareVersion);
                Add("comes back under policy", restore.KeyPolicy);
                Add("warning", "a later policy may exist, and the restore would undo it: approve only if you know of none");
                if (restore.Witness is { } witness)
                    Add(
                        "warning",
                        $"only the device key {witness} says that this policy took effect: approve only if you know that it did"
                    );
                if (restore.Unproven is not null)
                    Add(
                        "warning",
                        "nothing proves this policy, and it may have rules that no quorum approved: "
                            + "approve only if your own records show that it was in force"
                    );
                Add("warning", "these device keys get the shares, and all other holders give theirs up: approve only if you know each");
                Add("warning", "the totals of the key's rules begin anew: what it has signed lately counts against no limit");
                break;
            case BackupKeyRequest backUp:
                Add("key", backUp.Key);
                Add("under policy", backUp.Replaces);
                Add("warning", "a quorum of this policy's administrators can take the key out of the enclaves with the backup, for ever");
                foreach (var recovery in backUp.Recovery)
                    Add("recovery key", $"{recovery.Key} opens the piece of {recovery.Identity}");
                if (!backUp.Recovery.IsEmpty)
                    Add("warning", "a recovery key counts as its administrator: approve only if each has confirmed that hash to you");
                break;
            case DeleteKeyRequest delete:
                Add("key", delete.Key);
                Add("under policy", delete.Replaces);
                Add(
                    "warning",
                    "whoever holds the key, or a share of it, destroys that: it is gone for good; backups of it have to be destroyed by who keeps them"
                );
                break;
            case ChangePolicyRequest change:
                Add("key", change.Key);
                Add("replaces policy", change.Replaces);
                foreach (var mark in change.Removes)
                    Add("removes at once", mark.Payee!);
                return EndWith(KeyPolicy.Parse(document), AddPolicy);
            case ChangeAdminsRequest change:
                Add("replaces admins", change.Replaces);
                return EndWith(KeyPolicy.Parse(document), AddPolicy);
            case ChangeMembershipRequest change:
                Add("replaces record", change.Replaces);
                return EndWith(MembershipRecord.Parse(document), AddMembership);
            case ChangeRightsRequest change:
                Add("replaces rights", change.Replaces);
                return EndWith(GridRights.Parse(document), AddRights);
            case ChangeRootRequest change:
                Add("replaces Root", change.Replaces);
                Add("new Root, SHA-256", Hex.Encode(change.Root.AsSpan()));
                Add("warning", "the cluster trusts this Root for good: compare the fingerprint with the one that 'ca rotate' printed");
                break;
            case RetireNodeRequest retire:
                Add("node", retire.NamedNode());
                Add("its device key", retire.Replaces);
                Add("warning", "the node destroys its keys for good");
                break;
            case RestoreNodeRequest restore:
                Add("node", restore.NamedNode());
                Add("goes on with state", restore.Replaces);
                Add("warning", "the node found its store rolled back: approve only if you know why");
                break;
            case ClearAlarmsRequest clear:
                Add("node", clear.NamedNode());
                Add("forgets alarms", $"about {string.Join(", ", clear.Nodes)}");
                Add("key", clear.Key);
                Add("replaces alarms", clear.Replaces);
                Add("warning", "what these nodes sent failed checks: approve only if you know why");
                break;
            case BootstrapTrustRequest bootstrap:
                Add("trust", bootstrap.Trust);
                Add("ends bootstrap", bootstrap.Replaces);
                return EndWith(TrustBody.Parse(document, new CertificateCache()), AddTrust);
            default:
                return new Refusal(RefusalCode.RequestAction, "the document of this request is read by 'vaultgrid request show' alone");
        }

        lines.AddRange(SiteSummary.Lines(request));
        return lines.ToImmutable();
    }

    private static string CeilingText(UInt256 ceiling, SignRequest request, byte[]? document)
    {
        var amount = Coins(ceiling, ChainsOf(request, document).First());
        return RequestReadings.Of(request, document, TokenBook.BuiltIn).Any(reading => reading.Spends.IsEmpty)
            ? $"{amount}, without effect: this transaction can't be replaced, since both could happen"
            : $"{amount}: up to that fee it may be sped up or cancelled without new approvals";
    }

    private static string Coins(UInt256 amount, string chain) => BriefText.Amount(amount, chain, Effect.Coin, TokenBook.BuiltIn);

    private static IEnumerable<string> ChainsOf(SignRequest request, byte[]? document) =>
        RequestReadings
            .Of(request, document, TokenBook.BuiltIn)
            .Select(reading => reading.Chain)
            .Distinct()
            .DefaultIfEmpty($"{request.Algorithm.Family()?.Namespace}:*");

    // Each item of a batch fills the gaps on its own chain, so each chain may take the sum.
    private static void AddGaps(SignRequest request, byte[]? document, Action<string, object?> add)
    {
        if (request.Gaps is not { } gaps)
            return;

        // A long list would push the amount and the payee off the screen.
        var nonces = gaps switch
        {
            { NoncesText.Length: > MaxNoncesLength } => $"{gaps.Nonces.Length} nonces between {gaps.Nonces[0]} and {gaps.Nonces[^1]}",
            { Nonces.Length: 1 } => $"nonce {gaps.NoncesText}",
            _ => $"nonces {gaps.NoncesText}",
        };
        var chains = ChainsOf(request, document).ToList();
        foreach (var chain in chains)
        {
            var where = chains.Count > 1 ? $" on {BriefText.Chain(chain)}" : "";
            add(
                "gap fees",
                $"at most {Coins(gaps.TotalFee, chain)}{where}: until {UtcTime.Format(gaps.Until)}, "
                    + $"a transfer of nothing may take the place of each payment with {nonces}"
            );
        }
    }

    private static void AddPolicy(KeyPolicy policy, Action<string, object?> add)
    {
        foreach (var (label, value) in PolicySummary.Of(policy))
            add(label, value);
    }

    private static void AddTrust(TrustBody trust, Action<string, object?> add)
    {
        foreach (var hsm in trust.Hsms)
            add("hsm", $"{hsm.Certificate.Identity} (device key {hsm.Signatory.Key})");
        foreach (var certificate in trust.Operators)
            add("Trust operator", $"{certificate.Identity} ({Signatory.Of(certificate).Key})");
        add(
            "warning",
            trust.IsBootstrap
                ? "a Bootstrap Trust: there is one under this root, and it serves the Trust operators' own signing keys alone"
                : "this ends the bootstrap: from here on Trust operators decide, and administrators approve no further Trust"
        );
        if (!trust.IsBootstrap)
            add("quorum", $"{trust.Quorum} of {trust.Operators.Length}");
    }

    internal static void AddSubject(SignRequest request, byte[]? document, KnownNames names, Action<string, object?> add)
    {
        switch (request.Subject)
        {
            case SigningSubject.Digest digest:
                AddDigest(digest.Value.AsSpan(), add);
                break;
            case SigningSubject.Message { Algorithm: SigningAlgorithm.EcdsaP256 } digest:
                AddDigest(digest.Bytes.Span, add);
                break;
            case SigningSubject.Message message:
                add("message", Hex.Encode(message.Bytes.Span));
                if (message.Tweak is { } tweak)
                    add("tweak", tweak);
                break;
            default:
                foreach (var (label, value) in SubjectText.Lines(request, document, names))
                    add(label, value);
                break;
        }
    }

    private static void AddDigest(ReadOnlySpan<byte> digest, Action<string, object?> add)
    {
        add("digest", Hex.Encode(digest));
        add("warning", "a raw digest: nobody can see what its signature does");
    }

    private static void AddMembership(MembershipRecord record, Action<string, object?> add)
    {
        add("record", record.Number.ToString(CultureInfo.InvariantCulture));
        add("members", string.Join(", ", record.Nodes.Select(node => $"{record.Cluster}/{node}")));
        add("witnesses", $"w = {record.WriteWitnesses}, r = {record.ReadWitnesses}");
        AddDevices(record.Nodes.Select(node => new NodeId(record.Cluster, node)), record.Devices, add);
        if (!record.Adapters.IsEmpty)
            add("required adapters", string.Join(", ", record.Adapters));
        if (!record.Measurements.IsEmpty)
            add("required programs", string.Join(", ", record.Measurements));
        foreach (var words in record.Tee?.Words ?? [])
            add("may hold keys", words);
        foreach (var warning in record.Tee?.Warnings ?? [])
            add("warning", warning);
    }

    private static void AddDevices(IEnumerable<NodeId> nodes, NamedDevices? devices, Action<string, object?> add)
    {
        foreach (var (node, key) in nodes.Zip(devices?.Keys ?? []))
            add($"device key of {node}", key);
    }

    private static void AddRights(GridRights rights, Action<string, object?> add)
    {
        add("document", $"number {rights.Number}: what it doesn't grant is denied");
        foreach (var line in rights.Lines)
            add("rights", line);
        var named = rights
            .Lines.OfType<RightsLine.Grant>()
            .Select(grant => grant.Scope)
            .OfType<RightsScope.OfCustomer>()
            .Select(scope => scope.Customer);
        foreach (var customer in named.Except(rights.Assignments.Select(assigned => assigned.Customer)))
            add("warning", $"no cluster is assigned to {customer}: rights on this customer give nothing");
    }
}
