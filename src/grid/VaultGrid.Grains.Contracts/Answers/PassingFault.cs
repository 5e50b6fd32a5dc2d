using System.Data.Common;
using Orleans.Serialization;

namespace VaultGrid.Grains;

/// <summary>Tells what passes (a silo, a network, a disk or a database that is away) from what is a fault of the program.</summary>
public static class PassingFault
{
    /// <summary>True where the same may succeed later: it is logged and tried again, and nobody is left waiting.</summary>
    public static bool MayPass(this Exception exception) =>
        exception is OrleansException or TimeoutException or IOException || IsDatabases(exception);

    /// <summary>
    /// True where a database could not be reached, read or written. Orleans wraps such a fault of a grain's state in one of its own.
    /// </summary>
    public static bool IsOfDatabase(this Exception exception) =>
        IsDatabases(exception) || exception?.InnerException?.IsOfDatabase() == true;

    private static bool IsDatabases(Exception exception) =>
        exception is DbException
        // What the database's client threw in another silo: Orleans hands on the name of such a type alone.
        || (
            exception is UnavailableExceptionFallbackException { ExceptionType: { } type }
            && type.Contains("Npgsql", StringComparison.Ordinal)
        );
}
