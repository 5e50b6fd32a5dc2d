using VaultGrid.Agent;
using VaultGrid.Client;

namespace VaultGrid.Cli.Agents;

/// <summary>Which of a grid's keys the agent offers, and how long their calls wait.</summary>
internal sealed class AgentOptions : OptionGroup
{
    private static readonly TimeSpan LongestRefresh = TimeSpan.FromHours(1),
        LongestWait = TimeSpan.FromDays(1);

    private readonly Option<string[]> _offers = Inputs.Optional<string[]>(
        "--offer [NAME=]KEY[@PAIR]",
        "Offer only this key, under NAME if a name is given; PAIR is a path, or the version of a Domain's master key; may be given again [default: all keys that the client may use]"
    );
    private readonly Option<string?> _certificates = Inputs.Optional(
        "--certificates DIR",
        "PEM files, each with the certificate of a key and then those of its CAs"
    );
    private readonly Option<TimeSpan?> _refresh = Inputs.Span(
        "--refresh",
        "How often keys, certificates and revocation lists are read again [default: 30s]"
    );
    private readonly Option<TimeSpan?> _wait = Inputs.Span(
        "--wait",
        "How long a call waits for approval, at most 24h [default: the call is refused at once, and repeated after the approval]"
    );

    public AgentSettings Settings(Invocation run, string state)
    {
        if (run.Get(_certificates) is { } folder && !Directory.Exists(folder))
            throw CommandEndedException.Usage($"--certificates: there is no directory {folder}");
        if (run.Get(_refresh) > LongestRefresh)
            throw CommandEndedException.Usage("--refresh is at most 1h: revocation lists must reach the agent in time");
        if (run.Get(_wait) > LongestWait)
            throw CommandEndedException.Usage("--wait is at most 24h, the life of a request");
        var offers = (run.Get(_offers) ?? []).Select(OfferOf).ToList();
        if (
            offers.Where(offer => offer.Name is not null).GroupBy(offer => offer.Name).FirstOrDefault(same => same.Count() > 1) is { } twice
        )
            throw CommandEndedException.Usage($"--offer gives the name '{twice.Key}' twice");
        var settings = new AgentSettings
        {
            StateDirectory = state,
            CertificatesDirectory = run.Get(_certificates),
            Offers = offers,
            Wait = run.Get(_wait) ?? TimeSpan.Zero,
        };
        return settings with { RefreshEvery = run.Get(_refresh) ?? settings.RefreshEvery };
    }

    private static KeyOffer OfferOf(string text)
    {
        var parts = text.Split('=', 2);
        if (
            !KeyPlace.Split(parts[^1]).Is(out var named, out var refusal)
            || !KeyReference.Parse(named.Key).Is(out var reference, out refusal)
        )
            throw CommandEndedException.Usage($"--offer: {refusal.Detail}");
        if (parts.Length == 2 && DomainId.TryParse(parts[0], out _))
            throw CommandEndedException.Usage($"--offer: the name '{parts[0]}' would pass for a Domain's id");
        return new KeyOffer(reference, parts.Length == 2 ? Inputs.KeyName(parts[0]) : null, named.Place);
    }
}
