using System.Net;
using VaultGrid.Chain;
using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

/// <summary>Options that several commands of DPK have, and how they are read.</summary>
internal static class DpkInputs
{
    public static Option<string> Device() => Inputs.Optional("--device DIR", "The directory of this device's module", "dpk-device");

    public static Option<string> Network(bool required = true) =>
        Inputs.Required("--network FILE", "The network file, from 'dpk init'").With(required: required);

    public static Argument<string> Identity(string name = "IDENTITY", string who = "The device") =>
        Inputs.Argument(name, $"{who}: a UUID, domain name or IP address");

    public static Option<string> Ether(string name, string description, string fallback) =>
        Inputs.Optional($"{name} ETH", description, fallback);

    public static DpkNetwork ReadNetwork(string path) => DpkNetwork.Parse(InputFile.Bytes(path)).OrEnd(path);

    public static DeviceId Id(this Invocation run, Argument<string> argument) => DeviceId.Parse(run.Get(argument)).OrUsage(argument);

    public static UInt256 Wei(this Invocation run, Option<string> option) =>
        new Asset("ETH", 18).ParseAmount(run.Get(option)).OrUsage(option);

    public static IPEndPoint? Endpoint(this Invocation run, Option<string?> option) =>
        run.Get(option) is not { } text ? null
        : IPEndPoint.TryParse(text, out var endpoint) && endpoint.Port != 0 ? endpoint
        : throw CommandEndedException.Usage($"{option.Name} takes an IP address and a port, such as 127.0.0.1:7461 or [::]:7461");

    public static T OrUsage<T>(this Outcome<T> outcome, Symbol input)
        where T : notnull =>
        outcome.Is(out var value, out var refusal) ? value : throw CommandEndedException.Usage($"{input.Name}: {refusal.Detail}");
}
