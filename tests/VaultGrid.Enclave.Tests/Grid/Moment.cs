using System.Reflection;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Holds an enclave at a moment that otherwise passes between two instructions of another thread, or that takes years to come, until it is
/// disposed of.
/// </summary>
internal sealed class Moment(Action end) : IDisposable
{
    private const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;

    private delegate Span<byte> Memory();

    /// <summary>Another call has just closed a secret that this one found in its snapshot.</summary>
    public static Moment Closed<T>(Leased<T> secret)
        where T : class, IDisposable => Of(secret, "_closed", 1);

    /// <summary>A bit of a secret's last byte has flipped.</summary>
    public static Moment Decayed(SecretBytes secret)
    {
        var bytes = typeof(SecretBytes).GetProperty("Span", Private)!.GetMethod!.CreateDelegate<Memory>(secret);
        bytes()[^1] ^= 4;
        return new Moment(() => bytes()[^1] ^= 4);
    }

    /// <summary>A private field has another value.</summary>
    public static Moment Of(object owner, string name, object value)
    {
        var field = owner.GetType().GetField(name, Private)!;
        var before = field.GetValue(owner);
        field.SetValue(owner, value);
        return new Moment(() => field.SetValue(owner, before));
    }

    /// <summary>Starts a thread, and lets it come as far as it gets while this one holds what it holds.</summary>
    public static void RunUntilItWaits(Thread thread)
    {
        thread.Start();
        SpinWait.SpinUntil(() => (thread.ThreadState & (ThreadState.WaitSleepJoin | ThreadState.Stopped)) != 0);
    }

    public void Dispose() => end();
}
