using System.Buffers.Binary;
using Microsoft.Win32.SafeHandles;
using VaultGrid.Enclave.Native;

namespace VaultGrid.Enclave;

/// <summary>
/// A file's POSIX access control list. With one, the mode's group bits are only its mask (acl(5)): systemd 254 and newer hand over a
/// credential as root's file with an entry for the service's user, and its mode shows as 0440.
/// </summary>
internal static class AccessList
{
    // linux/posix_acl_xattr.h: a version, then entries of tag (2 bytes), permissions (2) and id (4).
    private const uint Version = 2;
    private const int EntrySize = 8;
    private const int MaxEntries = 32;
    private const ushort Owner = 0x01;
    private const ushort NamedUser = 0x02;
    private const ushort Mask = 0x10;

    /// <summary>True if the file has a list, and it grants nothing to anyone but the file's owner and this process's user.</summary>
    public static bool IsPrivate(SafeFileHandle file)
    {
        Span<byte> list = stackalloc byte[sizeof(uint) + (MaxEntries * EntrySize)];
        var length = (int)Posix.GetAttribute(file, "system.posix_acl_access", list, (nuint)list.Length);
        if (length <= sizeof(uint) || BinaryPrimitives.ReadUInt32LittleEndian(list) != Version)
            return false;

        for (var entry = list[sizeof(uint)..length]; !entry.IsEmpty; entry = entry[EntrySize..])
        {
            var tag = BinaryPrimitives.ReadUInt16LittleEndian(entry);
            var permissions = BinaryPrimitives.ReadUInt16LittleEndian(entry[2..]);
            var isOwnUser = tag == NamedUser && BinaryPrimitives.ReadUInt32LittleEndian(entry[4..]) == Posix.EffectiveUser();
            if (permissions != 0 && tag is not (Owner or Mask) && !isOwnUser)
                return false;
        }

        return true;
    }
}
