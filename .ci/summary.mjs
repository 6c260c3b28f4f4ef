// Prints times and totals from the CTRF reports in FOLDER/TIER, and fails if a test failed or was skipped.
// Usage: summary.mjs FOLDER EXIT_CODE_OF_THE_TESTS
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const [folder, exitCode] = process.argv.slice(2);
const projects = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter(file => file.includes('.ctrf'))
  .map(file => ({ tier: dirname(file), ...JSON.parse(readFileSync(join(folder, file), 'utf8').trim()).results }))
  .filter(project => project.tests.length > 0);
const tests = projects.flatMap(project => project.tests);

printSlowest('Projects:', projects.map(({ tier, summary, extra }) =>
  ({ name: `${basename(extra.suites[0].filePath, '.dll')}, tier ${tier}`, duration: summary.stop - summary.start })));
printSlowest('The 20 slowest tests:', tests, 20);

const [passed, failed, skipped] = ['passed', 'failed', 'skipped'].map(status => tests.filter(test => test.status === status));
for (const test of [...failed, ...skipped].slice(0, 4))
  console.log(`${test.name}\n${test.message?.slice(0, 2000)}\n${test.trace?.slice(0, 1000) ?? ''}`);
for (const test of [...failed, ...skipped].slice(0, 30))
  console.log(`${test.status} ${test.name}: ${test.message?.split('\n')[0].slice(0, 200)}`);

// A crashed test process or a fixture's failed cleanup shows only in the exit code.
const failures = failed.length || Number(exitCode !== '0' || passed.length === 0);
console.log(`${passed.length} passed, ${failures} failed, ${skipped.length} skipped`);
process.exitCode = failures + skipped.length > 0 ? 1 : 0;

function printSlowest(title, rows, count = Infinity) {
  console.log(title);
  for (const { name, duration } of rows.sort((a, b) => b.duration - a.duration).slice(0, count))
    console.log(`${(duration / 1000).toFixed(0).padStart(6)} s  ${name}`);
}
