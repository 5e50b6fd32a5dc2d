namespace VaultGrid.Boot;

/// <summary>The flags of mount(2).</summary>
[Flags]
internal enum MountOptions : ulong
{
    None = 0,
    NoSetUser = 0x2,
    NoDevices = 0x4,
    NoPrograms = 0x8,
    NoSymbolicLinks = 0x100,
    OnlyData = NoSetUser | NoDevices | NoPrograms,
}
