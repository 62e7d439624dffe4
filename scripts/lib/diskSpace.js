// @ts-check
'use strict';
/** Finds a disk that is too small before anything is written to it. */
const fs = require('node:fs');
const { dirname } = require('node:path');

const GB = 1e9;

/**
 * @typedef {{ folder: string, gigabytes: number }} Need
 * @typedef {{ device: number, freeGigabytes: number }} Disk
 */

/** @type {(folder: string) => Disk} */
function readDisk(folder) {
  if (!fs.existsSync(folder)) return readDisk(dirname(folder));
  const { bavail, blocks, bsize } = fs.statfsSync(folder);
  return {
    device: fs.statSync(folder).dev,
    // Some network and FUSE file systems report no size.
    freeGigabytes: blocks === 0 ? Infinity : (bavail * bsize) / GB,
  };
}

/**
 * Adds up the needs of each disk, and describes the disks that have less.
 * @type {(needs: Array<Need & Disk>) => string[]}
 */
function describeShortages(needs) {
  const disks = new Map(needs.map(need => [need.device, need.freeGigabytes]));
  return [...disks].flatMap(([device, free]) => {
    const onDisk = needs.filter(need => need.device === device);
    const total = onDisk.reduce((sum, need) => sum + need.gigabytes, 0);
    if (total <= free) return [];
    const folders = new Intl.ListFormat('en').format(
      onDisk.map(need => need.folder),
    );
    const needed = total.toFixed(1);
    const available = (Math.floor(free * 10) / 10).toFixed(1);
    return `It needs ${needed} GB in ${folders}, but that disk has ${available} GB free.`;
  });
}

/** @type {(needs: Need[]) => void} */
function assertDiskSpace(needs) {
  const shortages = describeShortages(
    needs
      .filter(need => need.gigabytes > 0)
      .map(need => ({ ...need, ...readDisk(need.folder) })),
  );
  if (shortages.length === 0) return;
  throw new Error(
    [
      'There is not enough disk space.',
      ...shortages,
      "Free some space, or use another disk: AGENT_WORKLOADS_DATA_DIR moves the data, YARN_GLOBAL_FOLDER Yarn's cache, and TMPDIR the temporary files.",
    ].join('\n'),
  );
}

module.exports = { assertDiskSpace, describeShortages };
