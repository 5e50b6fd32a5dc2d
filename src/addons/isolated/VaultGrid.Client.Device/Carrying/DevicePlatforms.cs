using System.Diagnostics;

namespace VaultGrid.Client.Device;

/// <summary>A device's platforms: what it asks of them, and the change to the next when one is silent, refuses or lies.</summary>
public sealed class DevicePlatforms
{
    private static readonly TimeSpan AskAgain = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly DeviceHome _home;
    private readonly SecretIdentity _identity;
    private readonly DeviceOptions _options;
    private readonly Dictionary<PlatformCard, Courier> _couriers = [];
    private IReadOnlyList<PlatformCard> _cards;

    internal DevicePlatforms(DeviceHome home, SecretIdentity identity, DeviceOptions options) =>
        (_home, _identity, _options, _cards, Current) = (home, identity, options, home.Platforms.All(), options.Platform);

    /// <summary>The name of the platform that is tried first: the one that served last.</summary>
    public string? Current { get; private set; }

    /// <summary>Enrols the device at the platform that invites it, and pins that platform's card.</summary>
    public async Task<Outcome<PlatformCard>> EnrolAsync(Invitation invitation, CancellationToken cancellationToken = default)
    {
        var enrolled = await CourierOf(invitation.Platform).Platform.AskAsync(new PlatformCall.Enrol(invitation), cancellationToken);
        var pinned = enrolled.Then(_ => _home.Platforms.Add(invitation.Platform));
        _cards = _home.Platforms.All();
        return pinned;
    }

    /// <summary>The nodes that a platform says it serves.</summary>
    public async Task<Outcome<Several<NodeStanding>>> NodesAsync(PlatformCard platform, CancellationToken cancellationToken = default) =>
        await CourierOf(platform).Platform.AskAsync<Several<NodeStanding>>(new PlatformCall.ListNodes(), cancellationToken);

    /// <summary>What the user has used of a platform in the month that a time lies in.</summary>
    public Task<Outcome<UsageStatement>> StatementAsync(
        PlatformCard platform,
        DateTimeOffset month,
        CancellationToken cancellationToken = default
    ) => CourierOf(platform).Platform.AskAsync<UsageStatement>(new PlatformCall.GetStatement(WholeSeconds(month)), cancellationToken);

    /// <summary>Has a platform bring a signed transaction to its chain, which shows it to that platform. Safe to repeat.</summary>
    /// <param name="chain">Such as <c>eip155:1</c> or <c>bitcoin:mainnet</c>.</param>
    /// <param name="transaction">Its bytes.</param>
    /// <param name="cancellationToken">Ends the waiting, not the transaction.</param>
    /// <returns>
    /// The platform's receipt; on Ethereum's chains once a block has it, or <see cref="DeviceOptions.Patience"/> is over.
    /// </returns>
    public Task<Outcome<ChainReceipt>> RecordAsync(string chain, byte[] transaction, CancellationToken cancellationToken = default) =>
        ThroughAnyAsync(async courier =>
        {
            var (call, waited) = (new PlatformCall.Record(chain, transaction), Stopwatch.StartNew());
            if (!(await courier.Platform.AskAsync<ChainReceipt>(call, cancellationToken)).Is(out var receipt, out var refusal))
                return refusal;
            while (
                receipt.Stage == ChainReceipt.Pending
                && chain.StartsWith("eip155:", StringComparison.Ordinal)
                && waited.Elapsed < _options.Patience
            )
            {
                await Task.Delay(AskAgain, cancellationToken);
                if ((await courier.Platform.AskAsync<ChainReceipt>(call, cancellationToken)).Is(out var later, out _))
                    receipt = later;
            }

            var stage = receipt.Block > 0 ? $"{receipt.Stage} in block {receipt.Block}" : receipt.Stage;
            _home.History.Add(
                new HistoryEntry(
                    WholeSeconds(_options.Time.GetUtcNow()),
                    "record",
                    $"{chain} {stage}",
                    courier.Platform.Card.Name,
                    receipt.Transaction
                )
            );
            return (Outcome<ChainReceipt>)receipt;
        });

    internal static DateTimeOffset WholeSeconds(DateTimeOffset time) => DateTimeOffset.FromUnixTimeSeconds(time.ToUnixTimeSeconds());

    internal async Task<Outcome<byte[]>> SendAsync(NodeCard node, Proposal proposal, byte[] round, CancellationToken cancellationToken)
    {
        var order = new Order(_home.Card.Name, proposal, round).ToBytes();
        if (order.Length > Envelope.ContentLimit)
            return new Refusal(
                RefusalCode.InputTooLarge,
                $"an instruction has at most {Envelope.ContentLimit} bytes, this one {order.Length}"
            );

        // The very same order is sent again, so the node answers as before and counts nothing twice.
        var errand = new Errand(node, order);
        for (var isTold = false; ; isTold = true)
        {
            var reply = await ThroughAnyAsync(courier => courier.CarryAsync(errand, cancellationToken));
            if (reply.Refusal?.Code != RefusalCode.GridUnavailable || !(errand.AnswerLostFor < _options.Patience))
                return reply.Then(said => said.Outcome);
            if (!isTold)
                _options.Progress?.Invoke($"the answer of '{node.Name}' was lost: asking for it again");
            await Task.Delay(AskAgain, cancellationToken);
        }
    }

    internal Task AdmitAsync(DeviceCard device, bool isAdmitted, CancellationToken cancellationToken) =>
        Task.WhenAll(
            _cards.Select(async card =>
            {
                if (
                    (
                        await CourierOf(card).Platform.AskAsync(new PlatformCall.Admit(device.Identity.Id, isAdmitted), cancellationToken)
                    ).Refusal is
                    { } refusal
                )
                    _options.Progress?.Invoke($"'{card.Name}' was not told about the device '{device.Name}': {refusal.Detail}");
            })
        );

    internal void Close()
    {
        lock (_gate)
            _couriers.Values.ToList().ForEach(courier => courier.Dispose());
    }

    private Courier CourierOf(PlatformCard card)
    {
        lock (_gate)
            return _couriers.TryGetValue(card, out var known) ? known : _couriers[card] = new Courier(card, _identity, _options);
    }

    private async Task<Outcome<T>> ThroughAnyAsync<T>(Func<Courier, Task<Outcome<T>>> ask)
        where T : notnull
    {
        var (failures, first) = (new List<Refusal>(), Current);
        foreach (var card in _cards.OrderBy(card => card.Name != first))
        {
            if (failures is [.., var last])
                _options.Progress?.Invoke($"{last.Detail}; trying '{card.Name}'");
            if ((await ask(CourierOf(card))).Is(out var answer, out var refusal))
            {
                Current = card.Name;
                return answer;
            }

            failures.Add(
                new Refusal(
                    IsAPlatformsToSay(refusal.Code) ? refusal.Code : RefusalCode.GridUnavailable,
                    $"through '{card.Name}': {refusal.Detail}"
                )
            );
        }

        if (failures.Count == 0)
            return new Refusal(RefusalCode.CallerUnauthenticated, "this device is enrolled at no platform");
        var telling = failures.MinBy(failure =>
            failure.Code switch
            {
                RefusalCode.NodeUnknown or RefusalCode.ChainUnknown => 2,
                RefusalCode.GridUnavailable => 1,
                _ => 0,
            }
        )!;
        return telling with { Detail = string.Join("; ", failures.Select(failure => failure.Detail)) };
    }

    // A platform's "key.unknown" must not pass for the node's word that a key is gone.
    private static bool IsAPlatformsToSay(RefusalCode code) =>
        code
            is RefusalCode.CallerUnauthenticated
                or RefusalCode.CallerRefused
                or RefusalCode.CallerRate
                or RefusalCode.NodeUnknown
                or RefusalCode.TransactionMalformed
                or RefusalCode.ChainUnknown
                or RefusalCode.ChainRefused
                or RefusalCode.ChainUnavailable;
}
