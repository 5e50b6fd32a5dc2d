namespace VaultGrid.Benchmarks.Tests;

public sealed class MachineTimeTests : IDisposable
{
    private readonly DirectoryInfo _proc = Directory.CreateTempSubdirectory("vg-proc-");

    [Fact]
    public void Own_time_is_that_of_all_descendants_and_the_kernel()
    {
        File.WriteAllText($"{_proc.FullName}/stat", "cpu  5000 100 900 3000 500 0 100 400 0 0\n");
        Write(2, parent: 0, "0 100 0 0", flags: 2129984);
        Write(10, parent: 1, "200 0 0 0");
        Write(11, parent: 10, "0 0 300 100");
        Write(12, parent: 11, "400 400 0 0");
        Write(20, parent: 1, "1600 0 0 0");

        Assert.Equal(new MachineTime(All: 100, Busy: 64, Own: 15), MachineTime.Read(10, _proc.FullName));
    }

    [Fact]
    public void Short_disturbance_shows_in_a_long_group()
    {
        var readings = Enumerable
            .Range(0, 600)
            .Select(second => new MachineTime(2 * second, second + Math.Clamp(second - 300, 0, 15), second));

        Assert.Equal(0.25, MachineTime.OthersShare([.. readings]));
    }

    [Fact]
    public void Orphan_that_leaves_with_its_time_is_no_disturbance() =>
        Assert.Equal(0, MachineTime.OthersShare([new(100, 100, 100), new(102, 102, 102), new(104, 104, 60), new(106, 106, 62)]));

    public void Dispose() => _proc.Delete(recursive: true);

    private void Write(int id, int parent, string ticks, int flags = 0) =>
        File.WriteAllText(
            $"{_proc.CreateSubdirectory($"{id}").FullName}/stat",
            $"{id} (a) b) S {parent} 0 0 0 -1 {flags} 0 0 0 0 {ticks} 20\n"
        );
}
