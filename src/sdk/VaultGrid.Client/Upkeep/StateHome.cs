namespace VaultGrid.Client;

/// <summary>Where a user's long-running clients keep their state, unless they are told otherwise.</summary>
public static class StateHome
{
    /// <summary>The directory of one program, below <c>XDG_STATE_HOME</c> or <c>~/.local/state</c>.</summary>
    public static string Of(string program)
    {
        if (Environment.GetEnvironmentVariable("XDG_STATE_HOME") is { Length: > 0 } state)
            return Path.Combine(state, "vaultgrid", program);
        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);
        return Path.Combine(home, ".local", "state", "vaultgrid", program);
    }
}
