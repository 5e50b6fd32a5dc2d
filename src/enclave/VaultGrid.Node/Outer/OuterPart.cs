namespace VaultGrid.Node;

/// <summary>
/// The part with the network: hands the last cycle's answers to the platforms and gathers the next one's work. It listens on no port and
/// keeps nothing.
/// </summary>
internal static class OuterPart
{
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(5),
        Pause = TimeSpan.FromMilliseconds(500);

    public static async Task<Outcome<Done>> RunAsync(NodeSettings settings, Mailbox mailbox, CancellationToken cancellationToken)
    {
        if (!IdentityFile.Open(settings.Directory.Outer, null).Is(out var opened, out var refusal))
            return refusal;
        using var identity = opened;
        var (asked, last) = (mailbox.Work.Read()?.Number ?? 0, mailbox.LastResult());

        // Behind newer work an old result is not sent again: its nonces may be spent by now.
        var result = last is { } fresh && fresh.Number == asked ? fresh.Result : new CycleResult(last?.Result.Fault ?? "", 0, []);
        var (gathering, number) = (new Gathering(), Math.Max(asked, last?.Number ?? 0) + 1);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var (due, visits) = (Task.Delay(settings.Every, over.Token), new Dictionary<PlatformCard, (Task Served, Task Whole)>());
        settings.Lines.Light(Lamp.Sending);
        try
        {
            do
            {
                foreach (var platform in settings.Directory.Platforms.All().Where(platform => !visits.ContainsKey(platform)))
                {
                    var served = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                    visits[platform] = (served.Task, VisitAsync(platform, identity, result, gathering, served, over.Token));
                }

                await Task.WhenAll(visits.Values.Select(visit => visit.Served)).WaitAsync(cancellationToken);
                settings.Lines.Light(Lamp.Receiving);
            } while (
                await Task.WhenAny(gathering.HasWork, Task.Delay(2 * Pause, over.Token)).WaitAsync(cancellationToken) != gathering.HasWork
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

        mailbox.Work.Write(number, new Several<Parcel>(gathering.Pack(number)).ToBytes());
        settings.Lines.Light(Lamp.Stored);
        return default(Done);
    }

    private static async Task VisitAsync(
        PlatformCard card,
        SecretIdentity identity,
        CycleResult result,
        Gathering gathering,
        TaskCompletionSource served,
        CancellationToken over
    )
    {
        using var platform = new PlatformClient(card, identity, Silence);
        var id = card.Identity.Id;
        var deliver = new PlatformCall.Deliver(
            result.Deliveries.FirstOrDefault(delivery => delivery.Platform == id) ?? new Delivery(id, []),
            result.Fault
        );
        while (true)
        {
            var answer = await platform.AskAsync<Parcel>(deliver, over);
            while (answer.Is(out var parcel, out _))
            {
                var hasRoom = gathering.Add(parcel with { Platform = id });
                served.TrySetResult();
                if (!hasRoom)
                    return;
                answer = await platform.AskAsync<Parcel>(new PlatformCall.Fetch(), over);
            }

            if (served.TrySetResult() && answer.Refusal!.Code != RefusalCode.GridUnavailable)
                NodeCommand.Say($"warning: the platform '{card.Name}' says {answer.Refusal}");
            await Task.Delay(Pause, over);
        }
    }
}
