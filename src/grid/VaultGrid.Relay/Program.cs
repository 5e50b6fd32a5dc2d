using System.CommandLine;
using VaultGrid.Relay;

var parsed = RelayCommand.Root().Parse(args);

// The host takes up to 30 s to stop in order; the parser would end the process after 2.
var code = await parsed.InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = TimeSpan.FromSeconds(40) });
return parsed.Errors.Count > 0 ? RelayCommand.Usage : code;
