/* Nothing to call: see names.c. */
