using System.Collections.Concurrent;
using Lie = System.Func<byte[], VaultGrid.Outcome<byte[]>>;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>What holds across sites for every scheme. The kinds that differ only in their curve run with <c>SOAK=1</c>.</summary>
[Collection(nameof(TestSites))]
public sealed class SiteSchemeTests(TestSites sites) : IAsyncDisposable
{
    private static readonly int[] All = [1, 2, 3, 4];

    public static TheoryData<KeyKind> Kinds =>
        Soak.IsOn
            ? [.. Enum.GetValues<KeyKind>().Where(kind => kind.IsShared())]
            : [KeyKind.Ecdsa, KeyKind.Taproot, KeyKind.Bls, KeyKind.Dise];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        sites.OptionsOf(1).SharedKeys.Grudge = new SharedKeyOptions().Grudge;
        await sites.CleanUpAsync();
    }

    [Theory, OnLoop, MemberData(nameof(Kinds))]
    public async Task Prepared_use_takes_one_round_trip_to_one_other_site(KeyKind kind)
    {
        var key = await MakeAsync("prepared", kind);
        var calls = new ConcurrentQueue<SiteCall>();
        foreach (var site in All)
        {
            sites.Incoming(site).Answer = (call, honest) =>
            {
                // The pool is refilled in sessions of their own, which no caller waits for.
                if (
                    call.BringsRequest
                    || call.Kind is not (EnclaveCallKind.OpenSession or EnclaveCallKind.StepSession or EnclaveCallKind.CloseSession)
                )
                    calls.Enqueue(call);
                return honest();
            };
        }

        // A check of the holders may fall into one use, but not into all.
        var only = kind switch
        {
            KeyKind.Dise => EnclaveCallKind.Evaluate,
            KeyKind.Bls => EnclaveCallKind.OpenSession,
            _ => EnclaveCallKind.StepSession,
        };
        await VaultSite.UntilAsync("a use of one call", async () =>
        {
            calls.Clear();
            await key.UseAsync(at: 1);
            return calls.ToList() is [var call] && call.Kind == only;
        });
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task All_sites_coordinate_at_once_even_the_same_call(KeyKind kind)
    {
        var key = await MakeAsync("at-once", kind);
        foreach (var site in All)
            await VaultSite.UntilAsync($"site {site} knows the key", async () =>
                (await sites[site].Grid.SharedKeys.GetAsync(key.Hash, Cancellation)).Refusal is null
            );

        await Task.WhenAll(
            All.Select(async site =>
            {
                for (var turn = 0; turn < Soak.Cases(15); turn++)
                    await key.UseAsync(at: site, back: (site % All.Length) + 1);
            })
        );

        // A holder evaluates a call once, so a client signs a new one for each site.
        if (kind == KeyKind.Dise)
            return;
        var call = key.NewCall();
        var answers = await Task.WhenAll(All.Select(site => sites[site].Grid.SharedKeys.SignAsync(key.Hash, call, Cancellation)));
        Assert.All(answers, answer => Assert.Null(answer.Refusal));
    }

    [Theory, OnLoop, MemberData(nameof(Kinds))]
    public async Task Site_that_answers_pings_and_nothing_else_is_passed_over(KeyKind kind)
    {
        var key = await MakeAsync("hanging", kind);
        var (hung, end) = (0, new TaskCompletionSource());
        sites.Incoming(2).Answer = async (call, honest) =>
        {
            if (call is { Site: "a", BringsRequest: true })
            {
                Interlocked.Increment(ref hung);
                await end.Task;
            }

            return await honest();
        };

        try
        {
            await VaultSite.UntilAsync("it has hung in a use", async () =>
            {
                await key.UseAsync(at: 1);
                return hung > 0;
            });

            // It has every third turn unless it is passed over. On a busy machine it may stand in for a slow holder now and then.
            var passedOver = 0;
            await VaultSite.UntilAsync("six uses in a row don't ask it", async () =>
            {
                var before = hung;
                await key.UseAsync(at: 1);
                return (passedOver = hung == before ? passedOver + 1 : 0) == 6;
            });
        }
        finally
        {
            end.SetResult();
        }
    }

    [Theory, OnLoop, MemberData(nameof(Kinds))]
    public async Task Site_that_lies_in_any_answer_fails_no_use(KeyKind kind)
    {
        // Without penalties the liar keeps its turns.
        sites.OptionsOf(1).SharedKeys.Grudge = TimeSpan.Zero;
        var key = await MakeAsync("lied-about", kind);
        foreach (var lie in Lies(kind))
        {
            var told = 0;
            sites.Incoming(2).Answer = async (call, honest) =>
            {
                var answer = await honest();
                if (call.Site != "a" || answer.Value is not { Body.IsEmpty: false } reply)
                    return answer;
                if (
                    call.Kind
                    is EnclaveCallKind.OpenSession
                        or EnclaveCallKind.StepSession
                        or EnclaveCallKind.Evaluate
                        or EnclaveCallKind.SessionKey
                )
                    Interlocked.Increment(ref told);
                return lie(reply.Body.ToArray()).Then<EnclaveReply>(body => new EnclaveReply(body));
            };
            await VaultSite.UntilAsync("it has lied", async () =>
            {
                await key.UseAsync(at: 1);
                return told > 0;
            });
        }
    }

    private static IEnumerable<Lie> Lies(KeyKind kind)
    {
        byte[]? earlier = null;
        yield return body => Interlocked.Exchange(ref earlier, body) ?? body;
        yield return body => body[..^1];
        var places = Soak.Cases(20);
        foreach (var place in Enumerable.Range(0, places + 1))
        {
            yield return body =>
            {
                body[(body.Length - 1) * place / places] ^= 1;
                return body;
            };
        }

        // Refusals are judged alike in all sessions.
        if (kind is KeyKind.Ecdsa or KeyKind.Bls && !Soak.IsOn)
            yield break;
        var codes = Enum.GetValues<RefusalCode>();
        foreach (var code in Soak.IsOn ? codes : codes.DistinctBy(code => code.Cause()).Append(RefusalCode.SessionAlarmed))
            yield return _ => new Refusal(code, "so it says");
    }

    private async Task<SiteKey> MakeAsync(string name, KeyKind kind) =>
        await SiteKey.OpenAsync(sites, (await sites.MakeKeyAsync($"{name}-{kind.Name()}", kind)).Key);
}
