using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto.Tests;

[SupportedOSPlatform("linux")]
public sealed class DurableFileTests : IDisposable
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly string _folder = Directory.CreateTempSubdirectory("vg-sync-").FullName;

    private string Target => Path.Combine(_folder, "file");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    // asm/fcntl.h of Linux: 0200000 and 040000.
    [Theory]
    [InlineData(Architecture.X64, 0x10000)]
    [InlineData(Architecture.Arm64, 0x4000)]
    public void A_directory_is_asked_for_in_each_processors_own_number(Architecture architecture, int flag) =>
        Assert.Equal(flag, Libc.OpenDirectoryOn(architecture));

    [Fact]
    public void A_directory_is_synced_and_a_file_is_none()
    {
        DurableFile.Replace(Target, "content"u8);
        DurableFile.SyncDirectory(_folder);
        Assert.Throws<IOException>(() => DurableFile.SyncDirectory(Target));
    }

    [Fact]
    public void Replace_removes_a_crashs_leftover_without_inheriting_its_mode()
    {
        File.WriteAllText(Target + ".new", "half a sto");
        File.SetUnixFileMode(Target + ".new", OwnerOnly | UnixFileMode.OtherRead);

        DurableFile.Replace(Target, "store"u8);

        Assert.Equal([Target], Directory.GetFiles(_folder));
        Assert.Equal(("store", OwnerOnly), (File.ReadAllText(Target), File.GetUnixFileMode(Target)));
    }

    [Fact]
    public void Failed_write_keeps_the_old_content_and_leaves_no_temporary_file()
    {
        DurableFile.Replace(Target, "old"u8);

        Assert.Throws<IOException>(() => DurableFile.Replace(Target, "new"u8, () => throw new IOException("No space left on device")));

        Assert.Equal([Target], Directory.GetFiles(_folder));
        Assert.Equal("old", File.ReadAllText(Target));
    }

    [Fact]
    public void Write_leaves_a_users_files_of_similar_names_alone()
    {
        string[] others = [Target + ".new", Target + ".partial"];
        foreach (var other in others)
            File.WriteAllText(other, "mine");

        DurableFile.Write(Target, "content");

        Assert.Equal(OwnerOnly, File.GetUnixFileMode(Target));
        Assert.All(others, other => Assert.Equal("mine", File.ReadAllText(other)));
    }

    [Fact]
    public void Concurrent_writers_leave_one_whole_content()
    {
        Parallel.For(0, 32, writer => DurableFile.Write(Target, new string((char)('A' + writer), 100_000)));

        var content = File.ReadAllText(Target);
        Assert.Equal(new string(content[0], 100_000), content);
        Assert.Equal([Target], Directory.GetFiles(_folder));
    }
}
