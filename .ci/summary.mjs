// Prints times and totals from the CTRF reports in FOLDER/TIER, and fails if a test failed or was skipped.
// Usage: summary.mjs FOLDER EXIT_CODE_OF_THE_TESTS
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const [folder, exitCode] = process.argv.slice(2);
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
const projects = files
  .filter(file => file.includes('.ctrf'))
  .map(file => ({ tier: dirname(file), ...JSON.parse(read(file)).results }))
  .filter(project => project.tests.length > 0);
const tests = projects.flatMap(project => project.tests);

printProjects();
console.log('The 20 slowest tests:');
for (const { name, duration } of tests.toSorted((a, b) => b.duration - a.duration).slice(0, 20))
  console.log(`${seconds(duration / 1000)}  ${name}`);

const [passed, failed, skipped] = ['passed', 'failed', 'skipped'].map(status => tests.filter(test => test.status === status));
for (const test of [...failed, ...skipped].slice(0, 4))
  console.log(`${test.name}\n${test.message?.slice(0, 2000)}\n${test.trace?.slice(0, 1000) ?? ''}`);
for (const test of [...failed, ...skipped].slice(0, 30))
  console.log(`${test.status} ${test.name}: ${test.message?.split('\n')[0].slice(0, 200)}`);

// A crashed test process or a fixture's failed cleanup shows only in the exit code.
const failures = failed.length || Number(exitCode !== '0' || (passed.length === 0 && files.length > 0));
console.log(`${passed.length} passed, ${failures} failed, ${skipped.length} skipped`);
process.exitCode = failures + skipped.length > 0 ? 1 : 0;

// A project can run as several processes in one tier. tests/Testing/CpuMeter.cs writes a file NAME.PROCESS.cpu for each.
function printProjects() {
  const runs = Map.groupBy(projects, ({ tier, extra }) => join(tier, basename(extra.suites[0].filePath, '.dll')));
  const rows = [...runs].map(([path, own]) => ({
    name: `${basename(path)}, tier ${dirname(path)}`,
    wall: sum(own.map(({ summary }) => summary.stop - summary.start)) / 1000,
    cpu: sum(files.filter(file => file.startsWith(`${path}.`) && file.endsWith('.cpu')).map(file => Number(read(file)))),
  }));
  console.log('     CPU      wall  project, with the processes that it starts');
  for (const { name, wall, cpu } of rows.toSorted((a, b) => b.cpu - a.cpu))
    console.log(`${seconds(cpu)}  ${seconds(wall)}  ${name}`);
  console.log(`${seconds(sum(rows.map(row => row.cpu)))}            all projects`);
}

/** @param {string} file */
function read(file) {
  return readFileSync(join(folder, file), 'utf8').trim();
}

/** @param {number[]} numbers */
function sum(numbers) {
  return numbers.reduce((total, number) => total + number, 0);
}

/** @param {number} value */
function seconds(value) {
  return `${value.toFixed(0).padStart(6)} s`;
}
