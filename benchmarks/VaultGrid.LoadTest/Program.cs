using System.CommandLine;
using VaultGrid.LoadTest;

// After Ctrl-C, payments under way are finished and checked.
var parsed = LoadCommand.Root().Parse(args);
var exit = await parsed.InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = LoadCommand.EndAfterInterruption });
return parsed.Errors.Count > 0 && exit != 0 ? 2 : exit;
