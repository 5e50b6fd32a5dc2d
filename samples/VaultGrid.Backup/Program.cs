using System.CommandLine;
using VaultGrid.Client.Secrets;
using VaultGrid.Crypto;
using VaultGrid.Samples;

// A name would leave it to the grid which key is meant. With the hash, the key's evidence is verified here.
var keyOption = new Option<string>("--key")
{
    Description = "The hash of a symmetric shared key, as 'vaultgrid hsm keys' shows it",
    Required = true,
    Recursive = true,
};

var root = new RootCommand(
    "Backs up a directory under a key that no single machine has. Connects by the VAULTGRID_* variables of the command line."
)
{
    keyOption,
    Verb("save", "Encrypt a directory into a new file", "directory", "file", archive => archive.SaveAsync),
    Verb("restore", "Decrypt a file into a new directory", "file", "directory", archive => archive.RestoreAsync),
};
return await root.Parse(args).InvokeAsync();

Command Verb(
    string name,
    string description,
    string from,
    string to,
    Func<EncryptedArchive, Func<string, string, CancellationToken, Task>> action
)
{
    Argument<string> source = new(from),
        target = new(to);
    var command = new Command(name, description) { source, target };
    command.SetAction(
        (line, cancellationToken) =>
            SampleProgram.RunAsync(
                async (grid, identity, authorities) =>
                {
                    if (!Hash256.TryParse(line.GetValue(keyOption), out var hash))
                        throw new SampleException("--key is 0x and 64 hex digits: 'vaultgrid hsm keys' shows each key's hash");
                    var (read, written) = (FullPath(line.GetRequiredValue(source)), FullPath(line.GetRequiredValue(target)));
                    if (!Path.Exists(read))
                        throw new SampleException($"there is no {from} {read}");
                    if (Path.Exists(written))
                        throw new SampleException($"{written} exists already");

                    var caller = new SharedKeyCaller(grid.SharedKeys, identity, authorities, TimeProvider.System);
                    var key = (await caller.VerifyAsync(hash, cancellationToken)).OrThrow();
                    await action(new EncryptedArchive(caller, key))(read, written, cancellationToken);
                    Console.WriteLine($"wrote {written}");
                }
            )
    );
    return command;
}

static string FullPath(string path) =>
    path.Length > 0 ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)) : throw new SampleException("a path is empty");
