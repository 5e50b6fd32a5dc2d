using System.Formats.Tar;
using System.IO.Pipelines;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Samples;

/// <summary>A tar archive under a shared key. It streams in constant memory, and a result gets its name only when it is whole.</summary>
internal sealed class EncryptedArchive(SharedKeyCaller caller, VerifiedKey key)
{
    public async Task SaveAsync(string directory, string file, CancellationToken cancellationToken)
    {
        if (Path.GetRelativePath(directory, file).Split(Path.DirectorySeparatorChar)[0] != "..")
            throw new SampleException("the backup would contain itself: write it outside the directory");
        var partial = PartialOf(file);
        try
        {
            await using (var output = File.Create(partial))
            {
                await PipeAsync(
                    tar => TarFile.CreateFromDirectoryAsync(directory, tar, includeBaseDirectory: false, cancellationToken),
                    async tar => (await DiseFile.EncryptAsync(caller, key, tar, output, cancellationToken)).OrThrow()
                );
                output.Flush(flushToDisk: true);
            }

            File.Move(partial, file);
        }
        finally
        {
            File.Delete(partial);
        }
    }

    public async Task RestoreAsync(string file, string directory, CancellationToken cancellationToken)
    {
        const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        await using var input = File.OpenRead(file);
        var partial = PartialOf(directory);
        _ = OperatingSystem.IsWindows() ? Directory.CreateDirectory(partial) : Directory.CreateDirectory(partial, OwnerOnly);
        try
        {
            await PipeAsync(
                async tar => (await DiseFile.DecryptAsync(caller, key, input, tar, cancellationToken)).OrThrow(),
                tar => TarFile.ExtractToDirectoryAsync(tar, partial, overwriteFiles: false, cancellationToken)
            );
            Directory.Move(partial, directory);
        }
        catch
        {
            // What was written before the failure isn't the backup.
            Directory.Delete(partial, recursive: true);
            throw;
        }
    }

    private static string PartialOf(string path) => $"{path}.{Guid.NewGuid():N}.partial";

    /// <summary>Runs two steps joined by a pipe. When one fails, the other fails with the same exception.</summary>
    private static Task PipeAsync(Func<Stream, Task> write, Func<Stream, Task> read)
    {
        var pipe = new Pipe();
        return Task.WhenAll(
            RunAsync(write, pipe.Writer.AsStream(leaveOpen: true), pipe.Writer.Complete),
            RunAsync(read, pipe.Reader.AsStream(leaveOpen: true), pipe.Reader.Complete)
        );

        static async Task RunAsync(Func<Stream, Task> step, Stream end, Action<Exception?> complete)
        {
            try
            {
                await Task.Run(() => step(end));
                complete(null);
            }
            catch (Exception failure)
            {
                complete(failure);
                throw;
            }
        }
    }
}
