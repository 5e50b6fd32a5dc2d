using System.Net;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.LocalGrid;

/// <summary>The enclave's image under QEMU, in software emulation and so without a TEE. Its only network is one port on loopback.</summary>
internal sealed class VirtualMachine
{
    private const string Qemu = "/usr/bin/qemu-system-x86_64";
    private const string MakeFileSystem = "/sbin/mkfs.ext4";

    // Names the image, for a grid that goes on.
    private const string ImageFile = "image";

    private readonly string _directory;
    private readonly string _image;

    /// <exception cref="LocalGridException">The image or QEMU is missing.</exception>
    public VirtualMachine(string name, string directory, string image, string log)
    {
        (_directory, _image) = (directory, Path.GetFullPath(image));
        if (!File.Exists(Part("cmdline")))
            throw new LocalGridException($"{image} holds no image: 'make image' makes one in artifacts/image");
        if (!File.Exists(Qemu) || !File.Exists(MakeFileSystem))
            throw new LocalGridException("a node in a virtual machine needs QEMU: apt-get install qemu-system-x86 e2fsprogs");

        // QEMU separates the settings of a device by commas.
        var disk = Disk.Replace(",", ",,", StringComparison.Ordinal);
        string[] arguments =
        [
            .. "-nodefaults -nographic -serial stdio -no-reboot -accel tcg -cpu max -m 512".Split(' '),
            .. (string[])["-kernel", Part("vmlinuz"), "-initrd", Part("initrd"), "-append", File.ReadAllText(Part("cmdline"))],
            .. (string[])["-drive", $"file={disk},format=raw,if=virtio"],
            .. (string[])
                ["-netdev", $"user,id=silo,restrict=on,hostfwd=tcp:{Address}-:7443", "-device", "virtio-net-pci,netdev=silo,romfile="],
        ];
        Process = new LocalProcess(name, Qemu, arguments, log);
    }

    /// <summary>QEMU; its log is the machine's console.</summary>
    public LocalProcess Process { get; }

    /// <summary>Where the silo finds the enclave.</summary>
    public IPEndPoint Address { get; } = new(IPAddress.Loopback, FreePort.Take());

    /// <summary>The silo's copy of the link key.</summary>
    public string LinkKeyFile => Path.Combine(Files, "link.key");

    private string Files => Path.Combine(_directory, "disk");

    private string Disk => Path.Combine(_directory, "disk.img");

    /// <summary>The image that the node in a directory was made with; null for an ordinary node.</summary>
    public static string? ImageOf(string directory) =>
        Path.Combine(directory, ImageFile) is var file && File.Exists(file) ? File.ReadAllText(file) : null;

    /// <summary>Makes the disk unless it is there, boots, and waits until the enclave answers.</summary>
    public async Task StartAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        DurableFile.Write(Path.Combine(_directory, ImageFile), _image);
        if (!File.Exists(Disk))
            await MakeDiskAsync(cancellationToken).ConfigureAwait(false);
        await Process.StartAsync().ConfigureAwait(false);
        await Process.WaitAsync(AnswersAsync, timeout, cancellationToken).ConfigureAwait(false);
    }

    private string Part(string name) => Path.Combine(_image, name);

    private async Task MakeDiskAsync(CancellationToken cancellationToken)
    {
        DurableFile.CreateDirectory(Files);
        PrivateFile.Make(LinkKeyFile, LinkKey.Length);
        DurableFile.Write(Path.Combine(Files, "node.conf"), "address=10.0.2.15/24\ngateway=10.0.2.2\n");
        var making = new LocalProcess("mkfs.ext4", MakeFileSystem, ["-q", "-d", Files, Disk, "256M"], Process.LogFile);
        await using (making.ConfigureAwait(false))
        {
            if (await making.RunAsync(cancellationToken).ConfigureAwait(false) != 0)
                throw new LocalGridException($"the disk {Disk} can't be made: {making.Tail()}");
        }
    }

    // QEMU accepts connections long before its guest does.
    private async Task<bool> AnswersAsync(CancellationToken cancellationToken)
    {
        using var key = LinkKey.Load(LinkKeyFile).Value;
        var connection = new EnclaveConnection(EnclaveConnectionOptions.OverTcp(Address, key) with { Patience = TimeSpan.FromSeconds(3) });
        await using (connection.ConfigureAwait(false))
            return (await connection.AskAsync(new PingCall(), cancellationToken).ConfigureAwait(false)).Refusal is null;
    }
}
