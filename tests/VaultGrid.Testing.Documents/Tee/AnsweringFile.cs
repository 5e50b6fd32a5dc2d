using System.Runtime.InteropServices;

namespace VaultGrid.Testing.Tee;

/// <summary>A file whose content is made when it is opened, as a driver's is: a FIFO, and a thread that writes to it.</summary>
internal sealed partial class AnsweringFile : IDisposable
{
    private readonly string _path;
    private readonly Func<byte[]> _content;
    private readonly Thread _writer;
    private volatile bool _isClosed;

    public AnsweringFile(string path, Func<byte[]> content)
    {
        (_path, _content) = (path, content);
        Renew();
        _writer = new Thread(Serve) { IsBackground = true };
        _writer.Start();
    }

    public void Dispose()
    {
        _isClosed = true;
        if (!File.Exists(_path))
            return;

        // Opening both ends never waits, and ends the writer's wait for a reader.
        using var both = Open(FileAccess.ReadWrite);
        _writer.Join();
    }

    // int mkfifo(const char *pathname, mode_t mode); 0 = done
    [LibraryImport("libc", EntryPoint = "mkfifo", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int MakeFifo(string path, uint mode);

    private FileStream Open(FileAccess access) => new(_path, FileMode.Open, access, FileShare.ReadWrite, bufferSize: 0);

    // Each reader gets a FIFO of its own: one that hasn't yet seen the end of an answer would get the next as well.
    private void Renew()
    {
        if (MakeFifo(_path + ".next", 0b110_000_000) != 0)
            throw new IOException($"no FIFO can be made beside {_path}");
        File.Move(_path + ".next", _path, overwrite: true);
    }

    private void Serve()
    {
        while (!_isClosed && File.Exists(_path))
        {
            try
            {
                using var reader = Open(FileAccess.Write);
                if (_isClosed)
                    return;
                Renew();
                reader.Write(_content());
            }
            catch (IOException)
            {
                // The reader has left, or the test has removed the folder.
            }
        }
    }
}
