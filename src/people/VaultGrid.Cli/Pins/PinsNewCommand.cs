using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Pins;

/// <summary>Asks no grid: the root of trust must come by another way.</summary>
internal sealed class PinsNewCommand()
    : LeafCommand(
        "new",
        "Write a pins file from the first administrators' policy",
        "vaultgrid pins new --admins admins.json --out pins.json"
    )
{
    private readonly Option<string> _admins = Inputs.Required("--admins FILE", "The first administrators' policy, or that policy's hash");

    private readonly Option<string[]> _own = Inputs.Optional<string[]>(
        "--cluster-admins CLUSTER=FILE",
        "The policy that a cluster began under, if that policy is another, as at another site; once for each such cluster"
    );

    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the pins go");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var given = run.Get(_admins);
        var pins = PinSet.Of(Hash256.TryParse(PastedText.Trim(given), out var hash) ? hash : AdminsInForce.Read(given).Hash());
        foreach (var pair in run.Get(_own))
        {
            if (pair.Split('=', 2) is not [var number, var file] || !ClusterId.TryParse(number, out var cluster))
                throw CommandEndedException.Usage($"{_own.Name} is CLUSTER=FILE, such as 2=admins-2.json");
            var policy = AdminsInForce.Read(file);
            pins = pins.With(pins.For(cluster) with { Admins = new DocumentPin(policy.Number, policy.Hash()) });
        }

        new OutputFiles().Add(run.Get(_out), GridPins.ToUtf8(pins)).Write();
        return Task.FromResult(PinsText.Report(pins).Line($"wrote {run.Get(_out)}"));
    }
}
