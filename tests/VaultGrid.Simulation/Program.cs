using System.Runtime.Versioning;
using VaultGrid.Simulation;

[assembly: SupportedOSPlatform("linux")]

if (args is [Worker.Argument])
{
    Worker.Serve();
    return 0;
}

return await new SimulateCommand().RunAsync(args, Console.Error);
