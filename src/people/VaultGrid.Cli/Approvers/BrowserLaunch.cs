using System.ComponentModel;
using System.Diagnostics;

namespace VaultGrid.Cli.Approvers;

/// <summary>
/// Opens an address in the user's browser, through a file that only they can read: all users see a program's arguments, and would see the
/// token there.
/// </summary>
internal sealed class BrowserLaunch : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vaultgrid-approver-");

    public BrowserLaunch(string address)
    {
        var page = Path.Combine(_directory.FullName, "open.html");
        File.WriteAllText(page, $"""<!doctype html><title>VaultGrid</title><meta http-equiv="refresh" content="0;url={address}">""");
        try
        {
            Process.Start(new ProcessStartInfo(page) { UseShellExecute = true })?.Dispose();
        }
        catch (Win32Exception)
        {
            // There is no desktop. The address is printed too.
        }
    }

    public void Dispose()
    {
        if (Directory.Exists(_directory.FullName))
            _directory.Delete(recursive: true);
    }
}
