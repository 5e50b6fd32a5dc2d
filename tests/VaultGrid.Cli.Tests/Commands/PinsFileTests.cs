using System.Text;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>The pins file, shared, read-only, missing and damaged.</summary>
public sealed class PinsFileTests : IDisposable
{
    private static readonly Hash256 First = new(new byte[32]);

    private readonly string _directory = Directory.CreateTempSubdirectory("vg-pins-").FullName;

    public PinsFileTests() => File.WriteAllBytes(PinsPath, GridPins.ToUtf8(PinSet.Of(First)));

    private string PinsPath => Path.Combine(_directory, "pins.json");

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void File_has_its_frozen_form()
    {
        var text = """
            {"v":1,"firstAdmins":"#","clusters":[{"cluster":"1","devices":[{"node":"1/2","key":"#","member":true}],
            "keys":[{"name":"k","kind":"bip32","key":"#","policy":{"number":3,"hash":"#"},"deleted":false}],
            "admins":{"number":1,"hash":"#"},"membership":{"number":2,"hash":"#"}}],
            "accounts":[{"name":"a","chain":"eip155:1","address":"0x00"}],"chains":[],"domains":[]}
            """.Replace("#", First.ToString(), StringComparison.Ordinal);
        File.WriteAllText(PinsPath, text);

        var written = Encoding.UTF8.GetString(GridPins.ToUtf8(Open().Current));

        Assert.Equal(text.Where(letter => !char.IsWhiteSpace(letter)), written.Where(letter => !char.IsWhiteSpace(letter)));
    }

    [Fact]
    public async Task Writers_of_one_file_lose_no_pin()
    {
        // Each has its own handle of the lock file, as a process has.
        var writers = Enumerable
            .Range(0, 4)
            .Select(writer =>
                Task.Factory.StartNew(
                    () =>
                    {
                        var pins = Open();
                        for (var turn = 1u; turn <= 10; turn++)
                            pins.Update(Seeing(((uint)writer * 10) + turn));
                        return pins.SaveFailure;
                    },
                    TestContext.Current.CancellationToken,
                    TaskCreationOptions.LongRunning,
                    TaskScheduler.Default
                )
            );

        Assert.All(await Task.WhenAll(writers), Assert.Null);
        Assert.Equal(40, Open().Current.Clusters.Count);
    }

    [Fact]
    public void Reader_sees_what_another_has_pinned()
    {
        var reader = Open();

        Open().Update(Seeing(7));

        Assert.Single(reader.Current.Clusters);
    }

    [Fact]
    public void Read_only_file_stays_and_pins_advance_in_memory()
    {
        new FileInfo(PinsPath).IsReadOnly = true;
        var pins = Open();

        pins.Update(Seeing(7));

        Assert.Single(pins.Current.Clusters);
        Assert.Contains("read-only", pins.SaveFailure, StringComparison.Ordinal);
        Assert.Empty(Open().Current.Clusters);
    }

    [Fact]
    public void File_that_is_damaged_later_unpins_nothing()
    {
        var pins = Open();
        pins.Update(Seeing(7));
        File.WriteAllText(PinsPath, "{");

        pins.Update(Seeing(8));

        Assert.Equal(2, pins.Current.Clusters.Count);
        Assert.Equal("{", File.ReadAllText(PinsPath));
    }

    [Fact]
    public async Task Link_and_mode_are_kept()
    {
        await RunAsync("chmod 644 pins.json && ln -s pins.json link.json");

        GridPins.Open(Path.Combine(_directory, "link.json")).Value.Update(Seeing(7));

        Assert.Single(Open().Current.Clusters);
        Assert.Equal("644", (await RunAsync("test -L link.json && stat -c %a pins.json")).Output.Trim());
    }

    [Theory]
    [InlineData("rm pins.json", "can't be read")]
    [InlineData("echo '{}' > pins.json", "not a pins file")]
    [InlineData("sed -i 's/\"clusters\": \\[/&null/' pins.json", "not a pins file")]
    [InlineData("sed -i 's/\"v\": 1/\"v\": 2/' pins.json", "need a newer program")]
    public async Task Unusable_file_ends_the_command(string damage, string reason)
    {
        var run = await RunAsync($"{damage}; VAULTGRID_PINS=pins.json vaultgrid pins show");

        Assert.Equal(2, run.ExitCode);
        Assert.Contains(reason, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Context_file_names_pins_only_when_there_are_some()
    {
        var without = await RunAsync("vaultgrid grid use --grid https://localhost:1 > /dev/null && cat context.json");
        var with = await RunAsync("vaultgrid grid use --pins pins.json > /dev/null && vaultgrid pins show");

        Assert.DoesNotContain("pins", without.Output, StringComparison.Ordinal);
        Assert.Contains(First.ToString(), with.Output, StringComparison.Ordinal);
    }

    private static Func<PinSet, PinSet> Seeing(uint cluster) => pins => pins.With(pins.For(new ClusterId(cluster)));

    private GridPins Open() => GridPins.Open(PinsPath).Value;

    private Task<CommandRun> RunAsync(string shell) => CommandRun.OfAsync(_directory, shell);
}
