plan: nothing
