'use strict';
/** The command line arguments of `npm start`. */
const { parseArgs } = require('node:util');

const USAGE = `Usage: npm start                         the product on this machine, with an embedded cluster
       npm start -- --model NAME         the same, with your own model
       npm start -- --context NAME       the portal against a cluster that you have

  --model NAME        a model at OPENAI_BASE_URL (default: OpenAI), called with OPENAI_API_KEY.
                      See docs/how-to/use-your-own-model.md
  --context NAME      context of your kubeconfig; nothing is created in that cluster
  --kubeconfig FILE   default: $KUBECONFIG, else ~/.kube/config
  --namespace NS      environment to watch; may be given several times, or as NS,NS.
                      Default: all, where the account may, else the namespace of the context
  --help              this text

How to prepare a cluster: "Use a real cluster" in docs/reference/local-environment.md`;

const OPTIONS = {
  model: { type: 'string' },
  context: { type: 'string' },
  kubeconfig: { type: 'string' },
  namespace: { type: 'string', multiple: true },
  help: { type: 'boolean', short: 'h' },
};

const NAMESPACE = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** A wrong argument. The message says how to correct it. */
class UsageError extends Error {
  constructor(message) {
    super(`${message}\n\n${USAGE}`);
    this.name = 'UsageError';
  }
}

function parse(args) {
  try {
    return parseArgs({ args, options: OPTIONS }).values;
  } catch (error) {
    throw new UsageError(error.message.split('. ')[0].replace(/\.?$/, '.'));
  }
}

/**
 * @param {string[]} args
 * @returns {{ help: true } | { model?: string, cluster?: { context: string, kubeconfig?: string, namespaces: string[] } }}
 */
function readArguments(args) {
  const { help, model, context, kubeconfig, namespace = [] } = parse(args);
  if (help) return { help };
  if (model?.trim() === '') throw new UsageError('--model needs a name.');
  if (model && context !== undefined)
    throw new UsageError(
      '--model works only with the embedded cluster. On your own cluster, each environment sets its model.',
    );
  if (context === undefined) {
    if (kubeconfig === undefined && namespace.length === 0)
      return model ? { model } : {};
    throw new UsageError(
      `--${
        kubeconfig === undefined ? 'namespace' : 'kubeconfig'
      } goes with --context.`,
    );
  }
  if (context === '') throw new UsageError('--context needs a name.');
  const namespaces = namespace.flatMap(text => text.split(','));
  const wrong = namespaces.find(name => !NAMESPACE.test(name));
  if (wrong !== undefined)
    throw new UsageError(`--namespace: "${wrong}" is no namespace.`);
  return {
    cluster: { context, kubeconfig, namespaces: [...new Set(namespaces)] },
  };
}

module.exports = { USAGE, UsageError, readArguments };
