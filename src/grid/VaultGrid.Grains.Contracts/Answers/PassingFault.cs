using System.Data.Common;
using Orleans.Serialization;

namespace VaultGrid.Grains;

/// <summary>Tells what passes (a silo, a network, a disk or a database that is away) from what is a fault of the program.</summary>
public static class PassingFault
{
    /// <summary>True where the same may succeed later: it is logged and tried again, and nobody is left waiting.</summary>
    public static bool MayPass(this Exception exception) => exception is OrleansException or TimeoutException or IOException || exception.IsOfDatabase();

    /// <summary>True where a database could not be reached, read or written.</summary>
    public static bool IsOfDatabase(this Exception exception) =>
        exception is DbException

        // What the database's client threw in another silo: Orleans hands on the name of such a type alone.
        || (exception is UnavailableExceptionFallbackException { ExceptionType: { } type } && type.Contains("Npgsql", StringComparison.Ordinal));
}
