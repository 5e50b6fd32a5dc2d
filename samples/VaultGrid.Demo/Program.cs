using System.CommandLine;
using VaultGrid.Demo;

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
var only = new Option<string?>("--only") { Description = "show this system alone, and at length" };
only.AcceptOnlyFromAmong([.. Chapter.All.Select(chapter => chapter.Name)]);
var root = new RootCommand("Starts a grid on this machine, pays from a shared key, and shows the five systems that VaultGrid is made of.")
{
    transaction,
    output,
    only,
};
root.SetAction(
    (parsed, cancellationToken) =>
        Demonstration.RunAsync(
            parsed.GetRequiredValue(transaction),
            parsed.GetRequiredValue(output),
            Chapter.All.FirstOrDefault(chapter => chapter.Name == parsed.GetValue(only)),
            cancellationToken
        )
);
return await root.Parse(args).InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = TimeSpan.FromSeconds(15) });
