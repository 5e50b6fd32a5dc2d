using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/shared-keys</c> and <c>/v1/ceremonies</c></summary>
internal static class SharedKeyOperations
{
    public static readonly OperationGroup Group = new("shared keys");

    public static readonly Operation<SharedKeyQuery, Page<SharedKeyStatus>> ListSharedKeys = new(Group)
    {
        Summary = "Keys that nodes generated together, by page, in order of name.",
        Route = Get("/shared-keys", Queries.SharedKeys),
        Needs = _ => new SeeAnything("any key").AndRule(),
        Call = (grid, query, cancel) => grid.SharedKeys.ListAsync(query, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<Hash256, SharedKeyStatus> GetSharedKey = new(Group)
    {
        Summary = "One key by its hash, its holders asked now.",
        Route = Get("/shared-keys/{key}", Ids.SharedKey),
        Needs = key => new OnSharedKey(Right.See, key),
        Call = (grid, key, cancel) => grid.SharedKeys.GetAsync(key, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<Hash256, SharedKeyEvidence> GetSharedKeyEvidence = new(Group)
    {
        Summary = "What proves a key and its version in force to whoever believes no silo.",
        Route = Get("/shared-keys/{key}/evidence", Ids.SharedKey),
        Needs = key => new OnSharedKey(Right.See, key),
        Call = (grid, key, cancel) => grid.SharedKeys.GetEvidenceAsync(key, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(Hash256 Key, KeyCall Body), MessageSignatureStatus> SignMessage = new(Group)
    {
        Summary = "Has a message signed by the caller's own signed call, where the key's policy permits it.",
        Route = IdempotentPost("/shared-keys/{key}/sign", Ids.SharedKey.And(Body<KeyCall>())),
        Needs = call => new OnSharedKey(Right.Execute, call.Key),
        Call = (grid, call, cancel) => grid.SharedKeys.SignAsync(call.Key, call.Body, cancel),
    };

    // Not repeated: holders answer a call once, so a repetition could only collect refusals.
    public static readonly Operation<(Hash256 Key, KeyCall Body), KeyEvaluations> EvaluateKey = new(Group)
    {
        Summary = "Collects partial evaluations of a DiSE key, sealed to the call's answer key.",
        Route = Post("/shared-keys/{key}/evaluate", Ids.SharedKey.And(Body<KeyCall>())),
        Needs = call => new OnSharedKey(Right.Execute, call.Key),
        Call = (grid, call, cancel) => grid.SharedKeys.EvaluateAsync(call.Key, call.Body, cancel),
    };

    public static readonly Operation<(Hash256 Key, BackupOrder Body), KeyBackup> BackupSharedKey = new(Group)
    {
        Summary = "Has every holder back up its share for a quorum of the key's administrators.",
        Route = IdempotentPost("/shared-keys/{key}/backup", Ids.SharedKey.And(Body<BackupOrder>())),
        Needs = call => new OnSharedKey(Right.Operate, call.Key),
        Call = (grid, call, cancel) => grid.SharedKeys.BackupAsync(call.Key, call.Body, cancel),
    };

    public static readonly Operation<Hash256, CeremonyStatus> RefreshSharedKey = new(Group)
    {
        Summary = "Begins a refresh that the key's policy says is due, or that follows a holder's replacement.",
        Route = IdempotentPost("/shared-keys/{key}/refresh", Ids.SharedKey),
        Needs = key => new OnSharedKey(Right.Operate, key),
        Call = (grid, key, cancel) => grid.SharedKeys.RefreshAsync(key, cancel),
    };

    public static readonly Operation<(Hash256 Key, NodeId Node), CeremonyStatus> RepairShare = new(Group)
    {
        Summary = "Has a lost share repaired for its holder by f + 1 others, who don't learn it.",
        Route = IdempotentPost("/shared-keys/{key}/holders/{cluster}/{node}/repair", Ids.SharedKey.And(Ids.Node)),
        Needs = call => new OnSharedKey(Right.Operate, call.Key),
        Call = (grid, call, cancel) => grid.SharedKeys.RepairAsync(call.Key, call.Node, cancel),
    };

    public static readonly Operation<Hash256, CeremonyStatus> GetCeremony = new(Group)
    {
        Summary = "How far a ceremony has come.",
        Route = Get("/ceremonies/{ceremony}", Ids.Ceremony),
        Needs = _ => SeeOnAnswer,
        Call = (grid, ceremony, cancel) => grid.SharedKeys.GetCeremonyAsync(ceremony, cancel),
    };
}
