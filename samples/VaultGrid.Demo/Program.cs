using System.CommandLine;
using VaultGrid.Demo;

// Its processes live for seconds: code that is compiled a second time, and better, must run often to pay for that. (A hexadecimal number.)
Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");
Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "1F4");

var transaction = new Option<FileInfo>("--transaction")
{
    Description = "the Ethereum transaction to sign",
    Required = true,
    HelpName = "FILE",
};
var output = new Option<FileInfo>("--out")
{
    Description = "where the record goes",
    HelpName = "FILE",
    DefaultValueFactory = _ => new FileInfo("artifacts/demo.json"),
};
var root = new RootCommand("Brings up three clusters of three nodes on this machine and shows what they sign and what they refuse.")
{
    transaction,
    output,
};
root.SetAction(
    (parsed, cancellationToken) =>
        Demonstration.RunAsync(parsed.GetRequiredValue(transaction), parsed.GetRequiredValue(output), cancellationToken)
);
return await root.Parse(args).InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = TimeSpan.FromSeconds(15) });
