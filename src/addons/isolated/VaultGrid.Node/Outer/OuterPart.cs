using System.Diagnostics;

namespace VaultGrid.Node;

/// <summary>
/// The part with the network: hands the last cycle's answers to the platforms and gathers the next one's work. It listens on no port and
/// keeps nothing.
/// </summary>
internal static class OuterPart
{
    // Under full load, every so many cycles wait a moment for a platform that is slower than the others.
    private const int CyclesPerChance = 16;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    public static async Task<Outcome<Done>> RunAsync(NodeSettings settings, Mailbox mailbox, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        if (!IdentityFile.Open(settings.Directory.Outer, null).Is(out var opened, out var refusal))
            return refusal;
        using var identity = opened;
        var (asked, last) = (mailbox.Work.Read()?.Number ?? 0, mailbox.LastResult());

        // Behind newer work an old result is not sent again: its nonces may be spent by now.
        var result = last is { } fresh && fresh.Number == asked ? fresh.Result : new CycleResult(last?.Result.Fault ?? "", 0, []);
        var (gathering, number) = (new Gathering(), Math.Max(asked, last?.Number ?? 0) + 1);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var (due, visits) = (Task.Delay(settings.Every, over.Token), new Dictionary<PlatformCard, (Task Served, Task Whole)>());
        var chance = number % CyclesPerChance == 0 ? Task.Delay(Pause, over.Token) : Task.CompletedTask;
        var damaged = new HashSet<string>();
        settings.Lines.Light(Lamp.Sending);
        try
        {
            do
            {
                foreach (var platform in settings.Directory.Platforms.Readable(Warn).Where(platform => !visits.ContainsKey(platform)))
                {
                    var served = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                    visits[platform] = (
                        served.Task,
                        VisitAsync(
                            new PlatformClient(platform, identity, settings.Silence),
                            result,
                            InnerTime,
                            gathering,
                            served,
                            over.Token
                        )
                    );
                }

                await Task.WhenAll(
                        visits.Select(visit =>
                            IsExpected(visit.Key, result) ? visit.Value.Served : Task.WhenAny(visit.Value.Served, chance)
                        )
                    )
                    .WaitAsync(cancellationToken);
                settings.Lines.Light(Lamp.Receiving);
            } while (
                !gathering.Contradicts(result.Health)
                && await Task.WhenAny(gathering.HasWork, Task.Delay(2 * Pause, over.Token)).WaitAsync(cancellationToken)
                    != gathering.HasWork
                && !over.IsCancellationRequested
            );

            await Task.WhenAny(due, gathering.IsFull);
            cancellationToken.ThrowIfCancellationRequested();
        }
        finally
        {
            await over.CancelAsync();
            await Task.WhenAll(visits.Values.Select(visit => visit.Whole)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        mailbox.Work.Write(number, gathering.Pack(number).ToBytes());
        settings.Lines.Light(Lamp.Stored);
        return default(Done);

        DateTimeOffset? InnerTime() => result.Health?.Time + Stopwatch.GetElapsedTime(started);

        void Warn(string card, string why)
        {
            if (damaged.Add(card))
                NodeCommand.Say($"warning: {why}; 'vaultgrid-node repair' sets it aside");
        }
    }

    // A platform is waited for if it took part in the last cycle, so one that has fallen silent costs the others one wait. After a start
    // all are: any of them may know that the store is old.
    private static bool IsExpected(PlatformCard platform, CycleResult result) =>
        result.Health?.IsStart == true || result.Deliveries.Any(delivery => delivery.Platform == platform.Identity.Id);

    private static async Task VisitAsync(
        PlatformClient client,
        CycleResult result,
        Func<DateTimeOffset?> innerTime,
        Gathering gathering,
        TaskCompletionSource served,
        CancellationToken over
    )
    {
        using var platform = client;
        var id = platform.Card.Identity.Id;
        var delivery = result.Deliveries.FirstOrDefault(delivery => delivery.Platform == id) ?? new Delivery(id, []);
        var oldest = Math.Max(delivery.OldestBatch, result.Health?.OldestBatch ?? 0);
        var deliver = new PlatformCall.Deliver(delivery with { OldestBatch = oldest }, result.Fault);
        while (true)
        {
            // A platform of 0.2.0 doesn't know this call, and is served without it.
            var witnessed = await platform.AskAsync<Testimony>(new PlatformCall.Witness(result.Health?.Mark), over);
            if (witnessed.Is(out var testimony, out var refusal))
                gathering.Add(id, testimony.Mark, innerTime() - testimony.Time);
            var answer = refusal is null or { Code: RefusalCode.InputMalformed } ? await platform.AskAsync<Parcel>(deliver, over) : refusal;
            while (answer.Is(out var parcel, out _))
            {
                var hasRoom = gathering.Add(parcel with { Platform = id });
                served.TrySetResult();
                if (!hasRoom)
                    return;
                answer = await platform.AskAsync<Parcel>(new PlatformCall.Fetch(), over);
            }

            if (served.TrySetResult() && answer.Refusal!.Code != RefusalCode.GridUnavailable)
                NodeCommand.Say($"warning: the platform '{platform.Card.Name}' says {answer.Refusal}");
            await Task.Delay(Pause, over);
        }
    }
}
