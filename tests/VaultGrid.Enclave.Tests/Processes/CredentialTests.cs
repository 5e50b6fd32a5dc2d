using System.Runtime.InteropServices;
using VaultGrid.Enclave.Native;

namespace VaultGrid.Enclave.Tests;

/// <summary>Secret files with an access control list, as systemd 254 and newer make its credentials.</summary>
public sealed partial class CredentialTests : IAsyncDisposable
{
    private const ushort Read = 4;
    private const uint Nobody = uint.MaxValue;

    private readonly EnclaveProcess _enclave = new();

    public ValueTask DisposeAsync() => _enclave.DisposeAsync();

    [Fact]
    public async Task An_enclave_in_its_sandbox_takes_a_key_that_a_list_opens_to_its_own_user_alone()
    {
        SetList(Posix.EffectiveUser(), group: 0, others: 0);
        Assert.True(File.GetUnixFileMode(_enclave.KeyFile).HasFlag(UnixFileMode.GroupRead));

        await _enclave.StartAsync();
    }

    [Theory]
    [InlineData(1, 0, 0)]
    [InlineData(0, Read, 0)]
    [InlineData(0, 0, Read)]
    public void A_list_that_lets_anyone_else_read_is_refused(uint otherUser, ushort group, ushort others)
    {
        SetList(Posix.EffectiveUser() + otherUser, group, others);

        Assert.Contains("open to other users", KeyFileSecret.Read(_enclave.KeyFile).Refusal!.Detail, StringComparison.Ordinal);
    }

    [LibraryImport("libc", EntryPoint = "setxattr", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetAttribute(string path, string name, byte[] value, nuint size, int flags);

    private void SetList(uint user, ushort group, ushort others)
    {
        // Owner, one user, group, mask, others.
        (ushort Tag, ushort Permissions, uint Id)[] entries =
        [
            (0x01, Read, Nobody),
            (0x02, Read, user),
            (0x04, group, Nobody),
            (0x10, Read, Nobody),
            (0x20, others, Nobody),
        ];
        using var bytes = new MemoryStream();
        using var list = new BinaryWriter(bytes);
        list.Write(2);
        foreach (var (tag, permissions, id) in entries)
        {
            list.Write(tag);
            list.Write(permissions);
            list.Write(id);
        }

        var set = SetAttribute(_enclave.KeyFile, "system.posix_acl_access", bytes.ToArray(), (nuint)bytes.Length, 0);
        Assert.SkipUnless(set == 0, "this file system has no access control lists");
    }
}
