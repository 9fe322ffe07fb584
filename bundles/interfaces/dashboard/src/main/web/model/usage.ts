/** One measurement. `cpu` is a percentage of one CPU. A value that is not known is NaN. */
export interface Sample { at: number; cpu: number; memory: number }

/** The time that a chart covers, in milliseconds. */
export const WINDOW = 300_000;

/** The recent CPU and memory use of one process or container. */
export class Series {
  readonly samples: Sample[] = [];
  private seconds = NaN;

  /** @param seconds the CPU time used so far; it drops when the process restarts */
  add(at: number, seconds: number, memory: number): void {
    const last = this.samples.at(-1);
    if (last && at <= last.at) {
      return;
    }
    const cpu = last && seconds >= this.seconds ? 100_000 * (seconds - this.seconds) / (at - last.at) : NaN;
    this.seconds = seconds;
    this.samples.push({ at, cpu, memory });
    this.samples.splice(0, this.samples.findIndex((sample) => at - sample.at <= WINDOW));
  }
}
