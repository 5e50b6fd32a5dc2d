namespace VaultGrid.Testing.Guards;

public sealed partial class ReachedRefusals
{
    // No program runs it.
    static partial void LeaveOut(List<string> folders) => folders.Add("Obsolete");
}
