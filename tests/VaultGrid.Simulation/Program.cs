using System.Runtime.Versioning;
using VaultGrid.Simulation;

[assembly: SupportedOSPlatform("linux")]

if (args is [Worker.Argument])
{
    Worker.Serve();
    return 0;
}

if (args is [Counting.Argument])
{
    Worker.WarmUp();
    return await Task.Run(() => Counting.RunAsync(Console.Out));
}

return await new SimulateCommand().RunAsync(args, Console.Error);
