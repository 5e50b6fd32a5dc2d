namespace VaultGrid.Relay;

/// <summary>A service with periodic work. Register it with <see cref="JobServices.AddJobs"/>.</summary>
public interface IJobSource
{
    /// <summary>The service's jobs, which run independently of each other. Read once, when the host starts.</summary>
    IEnumerable<PeriodicJob> Jobs { get; }
}
