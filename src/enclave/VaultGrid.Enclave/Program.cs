using VaultGrid.Enclave;

if (args is ["--help" or "-h" or "help"] or ["run" or "preflight" or "probe", "--help"])
{
    Console.Out.WriteLine(CommandLine.Help);
    return ExitCodes.Done;
}

if (args is ["--version"])
{
    Console.Out.WriteLine(Software.Version);
    return ExitCodes.Done;
}

if (args is ["measure"])
{
    Console.Out.WriteLine(ProgramMeasurement.Value);
    return ExitCodes.Done;
}

if (args is ["probe", .. var asked])
    return await Probe.RunAsync(asked);

if (args is not ["run" or "check-sandbox" or "preflight", .. var rest])
{
    Notices.Say("error: expected a command");
    Notices.Say("hint: vaultgrid-enclave --help");
    return ExitCodes.Usage;
}

var isPreflight = args[0] == "preflight";
var asJson = isPreflight && rest.Contains("--json");
if (!CommandLine.Parse(asJson ? [.. rest.Where(word => word != "--json")] : rest).Is(out var options, out var usage))
{
    Notices.Say($"error: {usage.Detail}");
    Notices.Say("hint: vaultgrid-enclave --help");
    return ExitCodes.Usage;
}

// First of all, before a secret is read.
var exposed = Hardening.Enter(options, listens: args[0] == "run", out var port);
if (exposed is not null && !isPreflight)
{
    Notices.Say($"error: {exposed}");
    return ExitCodes.Refused;
}

try
{
    if (isPreflight)
        return Preflight.Run(options, exposed, asJson);
    if (args[0] == "check-sandbox")
        return SandboxCheck.Run(options, Console.Out) ? ExitCodes.Done : ExitCodes.Refused;
    return await EnclaveHost.RunAsync(options, port: port);
}
catch (Exception fault) when (fault is not OutOfMemoryException)
{
    Notices.Failed("the enclave ended", fault);
    return ExitCodes.Fault;
}
