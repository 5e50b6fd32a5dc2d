namespace VaultGrid.Model.Preflight;

/// <summary>The result of one check of a program's surroundings.</summary>
/// <param name="Name">What was checked, as a stable word such as <c>database</c>.</param>
/// <param name="Status">The verdict.</param>
/// <param name="Detail">What was found and, if something is wrong, what to do. It holds no secret.</param>
public sealed record PreflightCheck(string Name, PreflightStatus Status, string Detail)
{
    /// <summary>A check that passed.</summary>
    public static PreflightCheck Ok(string name, string detail) => new(name, PreflightStatus.Ok, detail);

    /// <summary>A check that found something with which the program can still run.</summary>
    public static PreflightCheck Warning(string name, string detail) => new(name, PreflightStatus.Warning, detail);

    /// <summary>A check that found something with which the program can't, or must not, run.</summary>
    public static PreflightCheck Failed(string name, string detail) => new(name, PreflightStatus.Failed, detail);
}

/// <summary>The verdict of a check, from best to worst.</summary>
public enum PreflightStatus
{
    /// <summary>Nothing is wrong.</summary>
    Ok,

    /// <summary>The program can run, but an operator should look.</summary>
    Warning,

    /// <summary>The program can't, or must not, run.</summary>
    Failed,
}
