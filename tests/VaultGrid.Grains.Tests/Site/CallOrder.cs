using System.Collections.Concurrent;
using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Concurrency;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Audit;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Customers;
using VaultGrid.Grains.Domains;
using VaultGrid.Grains.Expiries;
using VaultGrid.Grains.Grid;
using VaultGrid.Grains.KeyAudits;
using VaultGrid.Grains.Keys;
using VaultGrid.Grains.Nodes;
using VaultGrid.Grains.Rewraps;
using VaultGrid.Grains.Rights;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Trusts;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests;

/// <summary>
/// Who waits for whom, in every silo of these tests: a call that would have to wait for a grain which itself waits for the caller, or
/// stands before one that does in the order of the grains' README, fails at once and fails its test. Two such calls at a time would stop
/// each other until both time out.
/// </summary>
internal sealed class CallOrder : IOutgoingGrainCallFilter, IIncomingGrainCallFilter
{
    // Grains whose calls take turns: each waits only for those behind it. Reentrant ones wait for nobody's turn and keep nobody waiting.
    private static readonly Type[] Order =
    [
        typeof(ExpiryGrain),
        typeof(ApprovalRequestGrain),
        typeof(CeremonyGrain),
        typeof(CustomersGrain),
        typeof(RightsGrain),
        typeof(SynchronisationGrain),
        typeof(KeyAuditGrain),
        typeof(SigningSessionGrain),
        typeof(ClusterGrain),
        typeof(TrustChainGrain),
        typeof(RewrapGrain),
        typeof(DomainGrain),
        typeof(TrustGrain),
        typeof(NodeGrain),
        typeof(AuthoritiesGrain),
        typeof(SharedKeyListGrain),
        typeof(BackupHistoryGrain),
        typeof(FormerPolicyGrain),
        typeof(RejectionsGrain),
        typeof(OutflowGrain),
        typeof(AuditLogGrain),
        typeof(GridGrain),
    ];

    // Whoever has them done doesn't wait for them.
    private static readonly string[] Aside =
    [
        nameof(ISharedKeyGrain.TendAsync),
        nameof(IApprovalRequestGrain.SettleAsync),
        nameof(IKeyChangesGrain.NoticeEndAsync),
        nameof(IWalletBridgeGrain.NoticeApprovalAsync),
    ];

    private const string Waiting = "test.waiting";
    private const string At = "test.at";

    private static readonly Dictionary<Type, Type> Classes = typeof(ApprovalRequestGrain)
        .Assembly.GetTypes()
        .Where(type => type is { IsClass: true, IsAbstract: false } && typeof(Grain).IsAssignableFrom(type))
        .SelectMany(type => type.GetInterfaces().Where(face => face.Assembly == typeof(IGridGrain).Assembly), (type, face) => (type, face))
        .ToDictionary(pair => pair.face, pair => pair.type);

    private readonly ConcurrentQueue<string> _violations = [];

    /// <summary>Watches a silo.</summary>
    public void Attach(IServiceCollection services) =>
        services.AddSingleton<IOutgoingGrainCallFilter>(this).AddSingleton<IIncomingGrainCallFilter>(this);

    /// <summary>Fails where a call was against the order.</summary>
    public void Verify() => Assert.Empty(_violations);

    public Task Invoke(IOutgoingGrainCallContext context)
    {
        if (ClassOf(context) is { } target && TakesTurn(target, context) && !Aside.Contains(context.MethodName))
        {
            foreach (var (type, id) in Holders(context))
            {
                if (id != context.TargetId.ToString() && PlaceOf(type) < PlaceOf(target.Name))
                    continue;
                var violation = $"{type} {id} waits for {target.Name}.{context.MethodName} of {context.TargetId}";
                _violations.Enqueue(violation);
                throw new InvalidOperationException(violation);
            }
        }

        return context.Invoke();
    }

    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (ClassOf(context) is { } type)
        {
            var (own, before) = (
                context.TargetId.ToString(),
                Aside.Contains(context.MethodName) ? null : RequestContext.Get(Waiting) as string
            );
            RequestContext.Set(At, own);
            RequestContext.Set(Waiting, TakesTurn(type, context) ? $"{before}{type.Name} {own}\n" : before ?? "");
        }

        return context.Invoke();
    }

    // Those that wait for the end of this call; what a timer began holds its own grain's turn alone.
    private static IEnumerable<(string Type, string Id)> Holders(IOutgoingGrainCallContext context)
    {
        var own = context.SourceId?.ToString();
        if (own is null || RequestContext.Get(At) as string == own)
        {
            var waiting = own is null ? "" : RequestContext.Get(Waiting) as string ?? "";
            return waiting
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => line.Split(' ', 2))
                .Select(parts => (parts[0], parts[1]));
        }

        return context.SourceContext?.GrainInstance?.GetType() is { } source && Order.Contains(source) ? [(source.Name, own)] : [];
    }

    private static int PlaceOf(string type) =>
        Array.FindIndex(Order, known => known.Name == type) is >= 0 and var place
            ? place
            : throw new InvalidOperationException(
                $"{type} takes turns and has no place in the order: say whom it waits for, and who waits for it."
            );

    private static Type? ClassOf(IGrainCallContext context) =>
        context.InterfaceMethod?.DeclaringType is { } face ? Classes.GetValueOrDefault(face) : null;

    private static bool TakesTurn(Type type, IGrainCallContext context) =>
        !type.IsDefined(typeof(ReentrantAttribute)) && !context.InterfaceMethod.IsDefined(typeof(AlwaysInterleaveAttribute));
}
